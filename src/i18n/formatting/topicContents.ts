// What a card of the catalogue leads to, in one line. Pure.
import { puzzleNames } from '../../runs/scenarios/lessonOrder.ts';
import type { Topic } from '../../runs/scenarios/topics.ts';
import type { TopicTexts } from '../texts/panels/topics.ts';

const NO_BREAK_SPACE = '\u00a0';

export function contentsOf({ lessons, variants }: Topic, { counts }: TopicTexts): string {
  const puzzles = lessons.filter((name) => puzzleNames.includes(name)).length;
  const amounts = [
    ['lessons', lessons.length - puzzles],
    ['puzzles', puzzles],
    ['variants', variants.length],
  ] as const;
  return amounts
    .flatMap(([kind, amount]) => (amount > 0 ? counts[kind](amount).replace(' ', NO_BREAK_SPACE) : []))
    .join(`${NO_BREAK_SPACE}· `);
}
