// The words beside a pasted link, and which of them may be a name. Boundary: one line at a time; owners.ts pairs names and links.

/** A line of a pasted list, split at its links: there is one piece of text more than there are links. */
export interface SplitLine {
  /** The line number, from 1. */
  readonly line: number;
  readonly pieces: readonly string[];
}

/** The name beside a link. If it is unclear whose link it is, `near` has the surrounding texts instead. */
export interface Owner {
  readonly beside: string;
  readonly near?: readonly string[];
}

/**
 * Strips URLs, tags and the signs of tables, lists and Markdown from a text. Cells are joined with commas.
 */
export const wordsOf = (text: string): string =>
  text
    .replaceAll(/https?:\/\/[^\s,;|"<>]*|<[^<>]*>|[[\]<>"*`]/g, ' ')
    .replaceAll(/\(\s*\)/g, ' ')
    .split(/[\t|;,]/)
    .map((cell) => trimmed(cell.replaceAll(/\s+/g, ' ')))
    .filter((cell) => cell !== '')
    .join(', ');

const trimmed = (cell: string): string => cell.replace(/^[\s:>–-]+|(?<![\s:–-])[\s:–-]+$/g, '');

export const TIME = '(?:오[전후] ?)?\\d{1,2}:\\d\\d(?::\\d\\d)?(?:\\s?[ap]\\.?m\\b\\.?)?';
/** Matches times and dates, and "my" where it is not the name My. */
const STAMP = new RegExp(`(?:(?<=\\d)T)?${TIME}|\\d{1,4}[년월일]|\\bmy (?=link|run|homework)`, 'gi');

/** What people and forms write beside a link, other than a name. */
const labels: ReadonlySet<string> = new Set(
  (
    'link links url here is it the run homework name student number no timestamp today yesterday at ' +
    '링크 링크입니다 제출 제출합니다 과제 이름 성명 번호 학번 타임스탬프 오늘 어제'
  ).split(' '),
);

/** The words that may belong to a name, in lower case. */
export const nameWordsIn = (text: string): readonly string[] =>
  (
    text
      .normalize('NFKC')
      .replaceAll(STAMP, ' ')
      .toLowerCase()
      .match(/[\p{L}\p{M}]+/gu) ?? []
  ).filter((word) => !labels.has(word));

/**
 * Whether a text has a name, or a number that may mean a student. Dates and the numbering of a list do not
 * count.
 */
export function hasName(text: string): boolean {
  const words = wordsOf(text);
  return nameWordsIn(words).length > 0 || /(?:^|\s)\d+(?:,|\s|$)/.test(words.replaceAll(STAMP, ' '));
}

const HEADING =
  /(?:^|[,;|\t]) *"?(?:(?:full |first |last |student )?name|student|link|이름|성명|링크)"? *(?:[,;|\t]|$)/i;

/**
 * Returns the index of the first line below a table's headings, or 0 without any. Titles and notes may come
 * before them.
 */
export const firstEntry = (lines: readonly string[]): number =>
  lines.findIndex((line) => HEADING.test(line.slice(0, 1000)) && !/\d/.test(line)) + 1;

/**
 * Returns an unclear owner for a link between these texts. If none has a name, the link simply has no owner.
 */
export function unclear(...texts: readonly (string | undefined)[]): Owner {
  const near = texts.flatMap((text) => (text !== undefined && hasName(text) ? [wordsOf(text)] : []));
  return near.length > 0 ? { beside: '', near } : { beside: '' };
}
