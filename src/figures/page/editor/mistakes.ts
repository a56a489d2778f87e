// Explains a transcript's mistakes in the editor. The parser's list of all verbs becomes a short suggestion,
// and the common messages are translated. Pure.
import type { EditorTexts } from '../../../i18n/texts/pages/editor.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { verbs } from './completion.ts';

/**
 * Returns a rough distance between two words: the letters that only one of them has, plus the difference in
 * length.
 */
const letterDistance = (a: string, b: string): number =>
  Array.from(a).filter((letter) => !b.includes(letter)).length +
  Array.from(b).filter((letter) => !a.includes(letter)).length +
  Math.abs(a.length - b.length);

function nearestVerb(word: string): string | undefined {
  const typed = word.toLowerCase();
  const [nearest = ''] = Object.keys(verbs)
    .filter((verb) => verb.startsWith(typed.charAt(0)))
    .toSorted((a, b) => letterDistance(typed, a) - letterDistance(typed, b));
  return nearest && (nearest.startsWith(typed) || letterDistance(typed, nearest) <= 2) ? nearest : undefined;
}

export function explainMistake(message: string, { mistakes }: EditorTexts): string {
  const [, word] = /^expected kill, .*, not (\S+)$/.exec(message) ?? [];
  return word === undefined ? mistakes.other(message) : mistakes.verb(word, nearestVerb(word));
}

const SLOTS = 16_384;

/**
 * Returns how many slots have no master in a cluster that lists its servers, or 0 for other worlds. This
 * needs a warning, since such a picture is pale and a mark's headline hides the reason.
 */
export function slotsWithoutMaster({ config: { deployment, servers } }: SharedRun): number {
  const ranges = deployment === 'cluster' ? servers.flatMap(({ slots }) => slots) : [];
  return ranges.length === 0 ? 0 : ranges.reduce((left, [first, last]) => left - (last - first + 1), SLOTS);
}
