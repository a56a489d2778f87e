// The slots of each master, and which of them a move takes. Pure.
import type { Range } from '../../../story/state/run';
import type { ServerView, SlotMap } from '../../store';

export interface Owner {
  readonly name: string;
  readonly shard: number;
  /** `0-5460,9000` */
  readonly ranges: string;
  readonly count: number;
  /** Null if it is dead, and has no memory to count in. */
  readonly keys: number | null;
}

export interface Mapped {
  readonly runs: SlotMap['runs'];
  readonly owners: readonly Owner[];
  readonly unowned: Pick<Owner, 'ranges' | 'count'>;
}

const extentOf = (runs: SlotMap['runs']): Mapped['unowned'] => ({
  ranges: runs.map(({ first, last }) => (first === last ? `${first}` : `${first}-${last}`)).join(','),
  count: runs.reduce((sum, { first, last }) => sum + last - first + 1, 0),
});

/** Each open move once, whichever of its ends has marked it. */
export function openMoves(
  open: SlotMap['open'],
): readonly (readonly [slot: number, from: string, to: string])[] {
  const moves = open.map(({ slot, at, how, peer }) =>
    how === 'migrating' ? ([slot, at, peer] as const) : ([slot, peer, at] as const),
  );
  return [...new Map(moves.map((move) => [move.join(), move])).values()];
}

export function mapped({ runs, keys }: SlotMap, nodes: readonly ServerView[]): Mapped {
  const counts = new Map<string | null, number>();
  let at = 0;
  for (const { last, owner } of runs) {
    let count = counts.get(owner) ?? 0;
    for (; (keys[at] ?? Infinity) <= last; at += 2) count += keys[at + 1] ?? 0;
    counts.set(owner, count);
  }
  const owners = nodes
    .filter(({ name }) => counts.has(name))
    .map(({ name, shard, process }) => ({
      name,
      shard,
      ...extentOf(runs.filter((run) => run.owner === name)),
      keys: process === 'dead' ? null : (counts.get(name) ?? 0),
    }));
  return { runs, owners, unowned: extentOf(runs.filter((run) => run.owner === null)) };
}

/** Slots of one master, and the master that will get them. */
export interface Move {
  readonly from: string;
  readonly count: number;
  /** The slots between these two; null: the `count` lowest ones. */
  readonly range: Range | null;
  readonly to: string;
}

/** The slots that will move. */
export function rangesOf({ runs }: Mapped, { from, count, range }: Move): Range[] {
  const [low, high] = range ?? [0, Infinity];
  const ranges: Range[] = [];
  let left = range ? Infinity : count;
  for (const run of runs) {
    const first = Math.max(run.first, low);
    const last = Math.min(run.last, high, first + left - 1);
    if (run.owner !== from || last < first) continue;
    ranges.push([first, last]);
    left -= last - first + 1;
  }
  return ranges;
}

export const countOf = (map: Mapped, move: Move): number =>
  rangesOf(map, move).reduce((sum, [first, last]) => sum + last - first + 1, 0);

/**
 * The command, one key at a time, so that the move can be watched: redis-cli for a number of slots, or each slot of a
 * range by hand.
 */
export const moveArgv = ({ from, to, count, range }: Move): readonly string[] => [
  ...(range ? ['move-slots', from, range.join('-')] : ['reshard', from]),
  '--cluster-from',
  from,
  '--cluster-to',
  to,
  ...(range ? [] : ['--cluster-slots', String(count)]),
  '--cluster-pipeline',
  '1',
  '--cluster-yes',
];
