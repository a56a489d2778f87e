// Whom a sentinel watches, votes for or promotes, by what it knows itself. Boundary: names only; each view draws the lines.
import type { Tone } from './shapes';
import type { SentinelView } from './stage';
import { watchOf } from './status';
import type { StatusContext } from './status';

export interface Tie {
  readonly kind: 'answered' | 'unanswered' | 'cut' | 'vote' | 'promotes';
  readonly from: string;
  readonly to: string;
}

/** From back to front. */
export const tieTones: Readonly<Record<Tie['kind'], Tone>> = {
  cut: 'ink',
  answered: 'quiet',
  unanswered: 'suspected',
  promotes: 'asking',
  vote: 'agreed',
};

export function tiesOf(sentinel: SentinelView, world: StatusContext): Tie[] {
  const { name: from, process, follows, failover, vote, isUnanswered } = sentinel;
  if (process !== 'up' || follows === null) return [];
  if (failover?.promoted) return [{ kind: 'promotes', from, to: failover.promoted }];
  if (vote && watchOf(sentinel, world).kind === 'voted') return [{ kind: 'vote', from, to: vote.for }];
  return [{ kind: isUnanswered ? 'unanswered' : 'answered', from, to: follows }];
}
