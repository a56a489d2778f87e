// The parser's message for a writer: short where it would list every word, and the usual ones in her language. Pure.
import type { EditorTexts } from '../../i18n/editor';
import type { SharedRun } from '../../runs/share/run';
import { verbs } from './completion';

/** How many letters one word has that the other lacks. */
const difference = (a: string, b: string): number =>
  Array.from(a).filter((letter) => !b.includes(letter)).length +
  Array.from(b).filter((letter) => !a.includes(letter)).length +
  Math.abs(a.length - b.length);

function nearestVerb(word: string): string | undefined {
  const typed = word.toLowerCase();
  const [nearest = ''] = Object.keys(verbs)
    .filter((verb) => verb.startsWith(typed.charAt(0)))
    .toSorted((a, b) => difference(typed, a) - difference(typed, b));
  return nearest && (nearest.startsWith(typed) || difference(typed, nearest) <= 2) ? nearest : undefined;
}

export function explain(message: string, { mistakes }: EditorTexts): string {
  const [, word] = /^expected kill, .*, not (\S+)$/.exec(message) ?? [];
  return word === undefined ? mistakes.other(message) : mistakes.verb(word, nearestVerb(word));
}

const SLOTS = 16_384;

/** Of a cluster that lists its servers. The picture of that is pale, and a mark's headline hides the reason. */
export function slotsWithoutMaster({ config: { deployment, servers } }: SharedRun): number {
  const ranges = deployment === 'cluster' ? servers.flatMap(({ slots }) => slots) : [];
  return ranges.length === 0 ? 0 : ranges.reduce((left, [first, last]) => left - (last - first + 1), SLOTS);
}
