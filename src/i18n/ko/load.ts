// Load and memory in Korean: headlines, chapters and remedies.
import type { ChapterTexts } from '../texts/story/chapters.ts';
import { josa } from '../formatting/josa.ts';
import type { Futility, LoadSituation, Remedy } from '../texts/story/load.ts';
import type { OfferTexts } from '../texts/stage/offers.ts';
import type { HeadlineText } from '../texts/story/situation.ts';
import { number } from './format.ts';
import { names } from './said.ts';
import type { RoleNoun } from './roleNoun.ts';

type LoadSituationOf<K extends LoadSituation['type']> = Extract<LoadSituation, { readonly type: K }>;

export const size = (bytes: number): string =>
  bytes < 1 << 20 ? `${bytes >> 10}kB` : `${number(bytes / (1 << 20))}MB`;

const futilities = (roleNoun: RoleNoun): Readonly<Record<Futility, string>> => ({
  noMemory: '서버가 빨라져도 메모리는 늘지 않습니다.',
  noSpeed: '메모리를 늘려도 서버는 빨라지지 않습니다.',
  noRoom: '레플리카는 같은 키를 복제하므로 저장 공간이 늘지 않습니다.',
  noWrites: '레플리카는 쓰기를 받지 않는데, 쓰기만으로도 한계를 넘습니다.',
  oneKey: `핫 키는 슬롯 하나에 속하므로 ${roleNoun.master}를 늘려도 나눌 수 없습니다.`,
});

/** The line that is shown while a remedy takes effect, and if it is not enough. */
const efforts = (roleNoun: RoleNoun): Readonly<Record<Remedy, string>> => ({
  faster: '처리 속도를 높였지만 아직 대기 중인 요청이 있습니다.',
  larger: '메모리 한도를 높였습니다.',
  replicas: '레플리카가 읽기를 나눠 맡지만 아직 대기 중인 요청이 있습니다.',
  master: `새 ${roleNoun.master}가 슬롯 일부를 넘겨받습니다.`,
});

function trouble(
  roleNoun: RoleNoun,
  { kind, nodes, hotKey }: Pick<LoadSituationOf<'strained'>, 'kind' | 'nodes' | 'hotKey'>,
): HeadlineText {
  const who = josa(kind === 'overload' && nodes.length > 3 ? '여러 서버' : names(nodes, '서버'), '이/가');
  if (kind === 'eviction')
    return {
      headline: `${who} 가득 차 기존 키를 축출합니다`,
      line: 'maxmemory-policy 설정 때문입니다. 기본값에서는 쓰기가 실패합니다.',
    };
  return hotKey === null
    ? {
        headline: `${who} 요청을 감당하지 못합니다`,
        line: '요청이 대기열에 쌓이고, 너무 오래 기다린 요청은 실패합니다.',
      }
    : {
        headline: `핫 키 하나로 ${who} 과부하 상태입니다`,
        line: `${hotKey} 키 요청이 대기열을 채웁니다. 키 하나는 ${roleNoun.master} 1대가 맡습니다.`,
      };
}

const cures = {
  overload: '밀린 요청이 해소됐습니다.',
  eviction: '새 키를 저장할 공간이 생겼습니다.',
} as const;

function sharing(
  roleNoun: RoleNoun,
  { masters, readers, isAboutMemory }: LoadSituationOf<'balanced'>,
): HeadlineText {
  const owners = masters.length === 1 ? names(masters) : `${roleNoun.master} ${number(masters.length)}대`;
  if (readers > 0)
    return {
      headline: `${josa(owners, '과/와')} 레플리카 ${number(readers)}대가 부하를 나눕니다`,
      line: '레플리카는 읽기만 처리합니다.',
    };
  if (isAboutMemory)
    return masters.length === 1
      ? { headline: `모든 데이터가 ${owners}에 저장됩니다`, line: '키가 늘어날수록 메모리를 더 차지합니다.' }
      : {
          headline: `${owners}가 데이터를 나눠 저장합니다`,
          line: `${roleNoun.master}마다 자기 슬롯의 키만 저장합니다.`,
        };
  return masters.length === 1
    ? { headline: `${josa(owners, '이/가')} 모든 부하를 맡습니다`, line: '명령은 한 번에 하나씩 실행됩니다.' }
    : {
        headline: `${owners}가 부하를 나눕니다`,
        line: `${roleNoun.master}마다 자기 슬롯의 키만 처리합니다.`,
      };
}

export const loadSituations = (roleNoun: RoleNoun) => ({
  strained(of: LoadSituationOf<'strained'>): HeadlineText {
    if (of.evicted)
      return {
        headline: `${josa(names(of.nodes), '이/가')} 키 대부분을 축출했습니다`,
        line: `maxmemory를 넘지 않도록 키 ${number(of.evicted)}개를 지우고 ${number(of.kept ?? 0)}개를 남겼습니다.`,
      };
    const { headline, line } = trouble(roleNoun, of);
    return {
      headline,
      line: of.futile ? futilities(roleNoun)[of.futile] : of.remedy ? efforts(roleNoun)[of.remedy] : line,
    };
  },
  balanced(of: LoadSituationOf<'balanced'>): HeadlineText {
    const { headline, line } = sharing(roleNoun, of);
    if (!of.cured) return { headline, line };
    const isAlone = of.masters.length + of.readers === 1;
    const relief = `${names(of.masters)}의 ${of.cured === 'overload' ? '과부하가' : '메모리 부족이'} 풀렸습니다`;
    return { headline: isAlone ? relief : headline, line: cures[of.cured] };
  },
});

export const loadChapters = (
  roleNoun: RoleNoun,
): Pick<ChapterTexts['summaries'], 'traffic' | 'strain' | 'relief' | 'remedy'> => ({
  traffic: {
    title({ change, amount = 0 }) {
      if (change === 'hot') return '키 하나에 요청이 몰립니다';
      if (change === 'keys') return `클라이언트가 쓰는 키가 ${number(amount)}개가 됐습니다`;
      return `트래픽이 초당 ${number(amount)}개로 ${change === 'more' ? '늘었' : '줄었'}습니다`;
    },
    line: ({ change }) => (change === 'hot' ? '전체 요청의 절반이 이 키를 사용합니다.' : ''),
  },
  strain: {
    title: (of) => trouble(roleNoun, of).headline,
    line: (of) =>
      of.kind === 'eviction'
        ? 'maxmemory를 넘지 않도록 키를 지웁니다. 그래도 부족하면 쓰기가 실패합니다.'
        : trouble(roleNoun, of).line,
  },
  relief: { title: ({ kind }) => cures[kind].slice(0, -1) },
  remedy: {
    title: ({ remedy, nodes }) =>
      ({
        faster: `${names(nodes, '서버')}의 속도를 높였습니다(스케일 업)`,
        larger: `${names(nodes, '서버')}의 메모리를 늘렸습니다(스케일 업)`,
        replicas: `${nodes.length > 0 ? `새 레플리카 ${names(nodes)}` : '레플리카'}에서도 읽습니다`,
        master: `${josa(`새 ${roleNoun.master} ${names(nodes)}`.trim(), '을/를')} 추가했습니다(스케일 아웃)`,
      })[remedy],
    line({ remedy, nodes, amount, isDone, futile }) {
      if (futile) return futilities(roleNoun)[futile];
      if (remedy === 'master') return isDone ? '자기 몫의 슬롯을 키와 함께 넘겨받았습니다.' : '';
      if (remedy === 'replicas') return `쓰기는 여전히 ${roleNoun.master}가 처리합니다.`;
      if (amount === 0) return '';
      return remedy === 'larger'
        ? `maxmemory는 이제 ${size(amount)}입니다.`
        : `${nodes.length === 1 ? '' : '서버마다 '}초당 약 ${number(amount)}개를 처리할 수 있습니다.`;
    },
  },
});

const servers = (who: string, amount: number): string => (amount > 1 ? `서버 ${number(amount)}대` : who);

export const loadOffers = (roleNoun: RoleNoun) =>
  ({
    faster: ({ who, amount }) => `스케일 업: ${servers(who, amount)} 속도 2배`,
    larger: ({ who, amount }) => `스케일 업: ${servers(who, amount)} 메모리 2배`,
    readReplicas: ({ who, whom }) => (whom ? `${who}에 레플리카를 추가해 읽기 분산` : '레플리카로 읽기 분산'),
    scaleOut: ({ amount }) =>
      `스케일 아웃: ${roleNoun.master}${amount > 0 ? `와 레플리카 ${amount}대` : ''} 추가`,
    split: () => `${roleNoun.master} 3대로 나누기`,
    moreTraffic: ({ amount }) =>
      amount > 0 ? `트래픽을 초당 ${number(amount)}개로 늘리기` : '트래픽 2배로 늘리기',
    moreData: () => '데이터 2배로 늘리기',
    overload: ({ who, amount }) =>
      `${amount > 0 ? '서버 속도를 낮춰' : '트래픽을 늘려'} ${who} 과부하 일으키기`,
    fillMemory: ({ who }) => `큰 값으로 ${who}의 메모리 채우기`,
  }) satisfies Partial<OfferTexts['names']>;
