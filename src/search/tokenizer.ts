// The search's tokenizer for English and Korean, with stop words, stemming and synonyms. Pure.

/** Matches one word, which may be a flag or a setting, such as `--seed` or `cluster-node-timeout`. */
const WORD = /[가-힣]+|(?:--)?[a-z\d]+(?:[-_.][a-z\d]+)*/g;

export const wordsIn = (text: string): string[] =>
  text
    .normalize()
    .toLowerCase()
    .replaceAll(/['’]|(?<=\d),(?=\d{3})/g, '')
    .match(WORD) ?? [];

export const isKorean = (word: string): boolean => /^[가-힣]/.test(word);

/**
 * Splits a Korean word into overlapping pairs of syllables, since Korean joins nouns and particles without a
 * space. Other words stay whole.
 */
export const koreanBigrams = (word: string): string[] =>
  isKorean(word) && word.length > 2
    ? Array.from({ length: word.length - 1 }, (_, at) => word.slice(at, at + 2))
    : [word];

export const splitAtPunctuation = (term: string): string[] => term.split(/[-_.]/).filter(Boolean);

/** Removes the plural s from a term. A flag such as `--seeds` keeps it. */
export const singular = (term: string): string => term.replace(/(?<=^\w.*\w[^s])s$/, '');

/** Normalizes a text to lower-case singular words, with a space at both ends to match whole words. */
export const normalizePhrase = (text: string): string => ` ${wordsIn(text).map(singular).join(' ')} `;

/** The words that are dropped from a query, since they only turn its keywords into a question. */
const stopWords = new Set(
  `a an the i me my we our you your it its is are was be been do does did dont doesnt isnt cant wont can could will would should
  how what whats why where when which who happen happens there this that to of in on at for from by with into or and if so but not
  vs versus during between difference mean means about get gets getting go goes have has use using work works explain explained
  really actually exactly still just even please error err
  왜 다시 어떻게 언제 어디 몇 안 시 때 수 및 좀 후 중 이유 법 방법 원리 과정 동작 차이 차이점 비교 에러 오류 해결 원인 뜻`.split(
    /\s+/,
  ),
);
const KOREAN_STOP_WORD = /^(?:뭐|뭔|무엇|무슨|되|돼|됨|하[나는면려]|해[야요]|있|인가|어떤|알려)/;

/** Matches the usual particles and endings of a Korean word. */
const KOREAN_ENDING =
  /(?<=[가-힣]{2}|^[키값존앱락])(?:[하한할해되된될돼됨][가-힣]*|인가요|에서|으로|이란|이랑|[이가은는을를의에와과로란랑도])$/;
const KOREAN_PARTICLE = /^(?:이란|이랑|에서|[이가은는을를의에와과로란랑])$/;

/** Matches the addresses and exception names in a pasted error, which the search ignores. */
const ERROR_NOISE = /\S+:\d{2,5}\b|\b[\w.]+(?:Exception|Error):/g;

/**
 * Returns a query's distinct words without stop words and Korean endings, or all its words if none would be
 * left.
 */
export function keywordsIn(query: string): string[] {
  const words = wordsIn(query.replaceAll(ERROR_NOISE, ' ')).map((word) => word.replace(KOREAN_ENDING, ''));
  const kept = words.filter(
    (word) => !stopWords.has(word) && !KOREAN_STOP_WORD.test(word) && !KOREAN_PARTICLE.test(word),
  );
  return kept.length > 0 ? [...new Set(kept)] : wordsIn(query);
}

/** Groups of everyday words with the same meaning. Redis's own terms have their synonyms in the glossary. */
const synonymGroups: readonly (readonly string[])[] = [
  'die died dead down crash crashe crashed kill killed stop',
  'master primary',
  'replica slave secondary',
  'node server instance',
  'lose lost losing loss gone disappear disappeared vanish vanished missing',
  'add adding added grow',
  'remove removing delete',
  'move moving migrate migration',
  'restart reboot revive',
  'freeze frozen pause hang suspend sigstop',
  'thaw unfreeze resume sigcont',
  'cut-off disconnect isolate',
  'fault failure',
  'make convert',
  'compose docker',
  'setting change configure',
  'replicaof slaveof',
  'upgrade downgrade version',
  'long time duration',
  'app application',
  'slow busy overloaded stall',
  'export download save',
  'embed iframe',
  'slide powerpoint deck presentation present',
  'class classroom student teacher',
  '죽 다운 장애 종료',
  '마스터 프라이머리',
  '레플리카 슬레이브 리플리카 복제본',
  '노드 서버',
  '유실 손실 사라 날아 잃',
  '추가 증설 늘리',
  '앱 애플리케이션 어플리케이션',
  '센티널 센티넬',
  '재시작 재부팅 살리',
  '차단 끊 격리',
  '설정 변경 바꾸',
  '레디스 redis',
].map((row) => row.split(' '));

/** Returns a word's stem and its synonyms, without the word itself. */
export function variantsOf(word: string): string[] {
  const row = synonymGroups.find((words) =>
    words.some((each) => (isKorean(each) ? word.startsWith(each) : each === singular(word))),
  );
  return [word.replace(/(?<=^[a-z]{4,})(?:ing|ed|ion|e)$/, ''), ...(row ?? [])].filter(
    (each) => each !== word,
  );
}
