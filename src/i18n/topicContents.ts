// What a card of the catalogue leads to, in one line. Pure.
import { puzzleNames } from '../lessons/order';
import type { Topic } from '../runs/share/topics';
import type { TopicTexts } from './topics';

export function contentsOf({ lessons, scenarios }: Topic, { counts }: TopicTexts): string {
  const puzzles = lessons.filter((name) => puzzleNames.includes(name)).length;
  const amounts = [
    ['lessons', lessons.length - puzzles],
    ['puzzles', puzzles],
    ['variants', scenarios.length - 1],
  ] as const;
  return amounts.flatMap(([kind, amount]) => (amount > 0 ? counts[kind](amount) : [])).join(' · ');
}
