// The slot map as cells, and the meaning of a drag on it. Pure.
import type { ServerView, SlotMap } from '../../store';
import { SLOTS } from './paint';
import type { Cells } from './paint';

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
  readonly cells: Cells;
  /** In the order of their indexes. */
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

export function mapped({ runs, keys, open }: SlotMap, nodes: readonly ServerView[]): Mapped {
  const owning = new Set(runs.map(({ owner }) => owner));
  const names = nodes.flatMap(({ name }) => (owning.has(name) ? [name] : []));
  const owner = new Int16Array(SLOTS).fill(-1);
  for (const { first, last, owner: name } of runs)
    owner.fill(name === null ? -1 : names.indexOf(name), first, last + 1);
  const counts = new Uint32Array(SLOTS);
  for (let at = 0; at < keys.length; at += 2) counts[keys[at] as number] = keys[at + 1] as number;
  const owners = names.map((name, index): Owner => {
    const node = nodes.find((each) => each.name === name);
    return {
      name,
      shard: node?.shard ?? 0,
      ...extentOf(runs.filter((run) => run.owner === name)),
      keys:
        node?.process === 'dead'
          ? null
          : counts.reduce((sum, count, slot) => (owner[slot] === index ? sum + count : sum), 0),
    };
  });
  const cells = {
    owner,
    keys: counts,
    open: new Set(open.map(({ slot }) => slot)),
    shards: owners.map(({ shard }) => shard),
  };
  return { cells, owners, unowned: extentOf(runs.filter((run) => run.owner === null)) };
}

/** Slots of one master, and the master that will get them. */
export interface Drag {
  readonly from: string;
  readonly count: number;
  /** The slots between these two; null: the `count` lowest ones. */
  readonly range: readonly [first: number, last: number] | null;
  readonly to: string | null;
}

/** A drag between two slots of a master: all its own slots between them. */
export function dragged(map: Mapped, start: number, last: number): Drag | null {
  const from = map.owners[map.cells.owner[start] ?? -1];
  if (!from) return null;
  const range = [Math.min(start, last), Math.max(start, last)] as const;
  return { from: from.name, count: between(map, from.name, range).size, range, to: null };
}

/** The slots of a master within a range, the lowest first. */
export function between(
  { cells, owners }: Mapped,
  name: string,
  [first, last]: readonly [number, number],
): ReadonlySet<number> {
  const index = owners.findIndex((owner) => owner.name === name);
  const slots = new Set<number>();
  for (let slot = first; slot <= last; slot++) if (cells.owner[slot] === index) slots.add(slot);
  return slots;
}

/** The slots that will move. */
export const meant = (map: Mapped, { from, count, range }: Drag): ReadonlySet<number> =>
  range ? between(map, from, range) : lowest(map, from, count || 0);

/** The chosen slots are carried over the map, and can be dropped on another master's slot. */
export function carried({ cells, owners }: Mapped, chosen: Drag, over: number): Drag {
  const to = owners[cells.owner[over] ?? -1]?.name ?? null;
  return { ...chosen, to: to === chosen.from ? null : to };
}

/** redis-cli moves the lowest slots of a master first. */
export function lowest({ cells, owners }: Mapped, name: string, count: number): ReadonlySet<number> {
  const index = owners.findIndex((owner) => owner.name === name);
  const slots = new Set<number>();
  for (let slot = 0; slot < SLOTS && slots.size < count; slot++)
    if (cells.owner[slot] === index) slots.add(slot);
  return slots;
}

/**
 * The command, one key at a time, so that the move can be watched: redis-cli for a number of slots, or each slot of a
 * range by hand.
 */
export const moveArgv = ({ from, to, count, range }: Drag): readonly string[] => [
  ...(range ? ['move-slots', from, range.join('-')] : ['reshard', from]),
  '--cluster-from',
  from,
  '--cluster-to',
  to ?? '',
  ...(range ? [] : ['--cluster-slots', String(count)]),
  '--cluster-pipeline',
  '1',
  '--cluster-yes',
];

/** `slots` are in ascending order. */
export function rangesIn(slots: ReadonlySet<number>): [first: number, last: number][] {
  const ranges: [number, number][] = [];
  for (const slot of slots) {
    const last = ranges.at(-1);
    if (last?.[1] === slot - 1) last[1] = slot;
    else ranges.push([slot, slot]);
  }
  return ranges;
}
