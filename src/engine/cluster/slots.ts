// Sets of hash slots and the map from slots to owners, both as sorted ranges: immutable values that nodes, packets and
// checkpoints share. Source: SPEC S1; clusterState.slots, the bitmaps of a header. Boundary: knows ids, no nodes.

export const SLOTS = 16384;
/** Stands for the owner of a slot that has none. Interned ids begin at 1. */
export const NOBODY = 0;

/** A set of slots: `bounds` holds first, last, first, last … ascending and never adjacent. */
export interface SlotSet {
  readonly immutable: true;
  readonly bounds: readonly number[];
  readonly count: number;
}

/** The owners of all slots: run i goes from firsts[i] to just before firsts[i + 1]; neighbours differ. firsts[0] is 0. */
export interface Ownership {
  readonly immutable: true;
  readonly firsts: readonly number[];
  readonly owners: readonly number[];
}

/** One change of owners. It travels beside claims, so that a receiver need not compute it again. */
export interface Transfer {
  readonly immutable: true;
  readonly before: Ownership;
  readonly after: Ownership;
  readonly slots: SlotSet;
  readonly owner: number;
}

export const NO_SLOTS: SlotSet = { immutable: true, bounds: [], count: 0 };
export const UNOWNED: Ownership = { immutable: true, firsts: [0], owners: [NOBODY] };

// ── Sets ───────────────────────────────────────────────────────────────────────────────────────────────────────

/** Collects ascending ranges into a set, joining neighbours. */
class SlotCollector {
  private readonly bounds: number[] = [];
  private count = 0;

  add(first: number, last: number): void {
    const end = this.bounds.length - 1;
    if (end > 0 && this.bounds[end] === first - 1) this.bounds[end] = last;
    else this.bounds.push(first, last);
    this.count += last - first + 1;
  }

  set(): SlotSet {
    return this.count === 0 ? NO_SLOTS : { immutable: true, bounds: this.bounds, count: this.count };
  }
}

export function slotRange(first: number, last: number): SlotSet {
  return { immutable: true, bounds: [first, last], count: last - first + 1 };
}

export function slotsWhere(holds: (slot: number) => boolean): SlotSet {
  const collector = new SlotCollector();
  for (let slot = 0; slot < SLOTS; slot++) if (holds(slot)) collector.add(slot, slot);
  return collector.set();
}

/** Calls `visit` for each range, in order. */
export function eachRange(set: SlotSet, visit: (first: number, last: number) => void): void {
  for (let i = 0; i < set.bounds.length; i += 2) visit(set.bounds[i] as number, set.bounds[i + 1] as number);
}

/** The slots of ranges in any order, which may overlap. */
export function slotsIn(ranges: readonly (readonly [first: number, last: number])[]): SlotSet {
  const collector = new SlotCollector();
  let next = 0;
  for (const [first, last] of ranges.toSorted(([a], [b]) => a - b)) {
    if (last >= next) collector.add(Math.max(first, next), last);
    next = Math.max(next, last + 1);
  }
  return collector.set();
}

export function contains({ bounds }: SlotSet, slot: number): boolean {
  let low = 0;
  let high = bounds.length / 2;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((bounds[2 * middle + 1] as number) < slot) low = middle + 1;
    else high = middle;
  }
  return 2 * low < bounds.length && slot >= (bounds[2 * low] as number);
}

/**
 * Returns bound `i` of a set as an edge: a range's first slot (even `i`), or the slot after its last (odd).
 */
const edgeAt = ({ bounds }: SlotSet, i: number): number =>
  i < bounds.length ? (bounds[i] as number) + (i % 2) : SLOTS;

/** The slots for which `keep` holds, found in one sweep over the bounds of both sets. */
function combine(a: SlotSet, b: SlotSet, keep: (inA: boolean, inB: boolean) => boolean): SlotSet {
  const collector = new SlotCollector();
  for (let first = 0, i = 0, j = 0; first < SLOTS;) {
    const next = Math.min(edgeAt(a, i), edgeAt(b, j));
    if (next > first && keep(i % 2 === 1, j % 2 === 1)) collector.add(first, next - 1);
    if (edgeAt(a, i) === next) i++;
    if (edgeAt(b, j) === next) j++;
    first = next;
  }
  return collector.set();
}

export const union = (a: SlotSet, b: SlotSet): SlotSet =>
  b.count === 0 ? a : a.count === 0 ? b : combine(a, b, (inA, inB) => inA || inB);
export const without = (a: SlotSet, b: SlotSet): SlotSet =>
  a.count === 0 || b.count === 0 ? a : combine(a, b, (inA, inB) => inA && !inB);
export const intersection = (a: SlotSet, b: SlotSet): SlotSet =>
  a.count === 0 || b.count === 0 ? NO_SLOTS : combine(a, b, (inA, inB) => inA && inB);

export const sameSlots = (a: SlotSet, b: SlotSet): boolean =>
  a === b || (a.count === b.count && a.bounds.every((bound, i) => bound === b.bounds[i]));

/** Formats a set of slots as notes and pages write it: `0-5460,5462`. */
export function slotsText(set: SlotSet): string {
  const parts: string[] = [];
  eachRange(set, (first, last) => void parts.push(first === last ? `${first}` : `${first}-${last}`));
  return parts.join(',');
}

// ── Ownership ──────────────────────────────────────────────────────────────────────────────────────────────────

/** Returns the index in `firsts` of the range of slots with one owner that holds `slot`. */
function runOf({ firsts }: Ownership, slot: number): number {
  let low = 0;
  let high = firsts.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((firsts[middle] as number) <= slot) low = middle;
    else high = middle - 1;
  }
  return low;
}

const lastOf = ({ firsts }: Ownership, run: number): number => (firsts[run + 1] ?? SLOTS) - 1;

export const ownerOf = (ownership: Ownership, slot: number): number =>
  ownership.owners[runOf(ownership, slot)] as number;

/** The last slot from this one on that has the same owner. */
export const lastOfRun = (ownership: Ownership, slot: number): number =>
  lastOf(ownership, runOf(ownership, slot));

/** Calls `visit` for every range of consecutive slots with one owner, unowned ranges too, in order. */
export function eachRun(
  ownership: Ownership,
  visit: (first: number, last: number, owner: number) => void,
): void {
  for (let run = 0; run < ownership.firsts.length; run++)
    visit(ownership.firsts[run] as number, lastOf(ownership, run), ownership.owners[run] as number);
}

/** Calls `visit` for every piece of `set` that has one owner. */
export function eachPiece(
  ownership: Ownership,
  set: SlotSet,
  visit: (first: number, last: number, owner: number) => void,
): void {
  eachRange(set, (first, last) => {
    for (let run = runOf(ownership, first), at = first; at <= last; run++) {
      const end = Math.min(last, lastOf(ownership, run));
      visit(at, end, ownership.owners[run] as number);
      at = end + 1;
    }
  });
}

export function slotsOf(ownership: Ownership, owner: number): SlotSet {
  const { firsts, owners } = ownership;
  const collector = new SlotCollector();
  for (let run = 0; run < owners.length; run++)
    if (owners[run] === owner) collector.add(firsts[run] as number, lastOf(ownership, run));
  return collector.set();
}

/** The slots of `set` whose owner passes the test. */
export function slotsWithOwner(
  ownership: Ownership,
  set: SlotSet,
  holds: (owner: number) => boolean,
): SlotSet {
  const collector = new SlotCollector();
  eachPiece(ownership, set, (first, last, owner) => {
    if (holds(owner)) collector.add(first, last);
  });
  return collector.set();
}

/** Caches a function's result for each map of owners. Maps are immutable, so no run can tell. */
export function perMap<T>(compute: (ownership: Ownership) => T): (ownership: Ownership) => T {
  const known = new WeakMap<Ownership, T>();
  return (ownership) => {
    if (!known.has(ownership)) known.set(ownership, compute(ownership));
    return known.get(ownership) as T;
  };
}

/** Returns each owner in a map once, and NOBODY if a slot has none. */
export const distinctOwners = perMap(({ owners }): readonly number[] => [...new Set(owners)]);

/**
 * A cache of the sets that were found to be all slots of an owner. A node's packets bring the same set again
 * and again.
 */
const confirmedIn = perMap(() => new WeakMap<SlotSet, number>());
const FEW_BOUNDS = 32;

/** Whether `owner`, who has `owned` slots, has exactly those of `set`. */
export function ownsExactly(ownership: Ownership, owner: number, owned: number, set: SlotSet): boolean {
  if (owned !== set.count) return false;
  const { bounds } = set;
  const confirmed = bounds.length > FEW_BOUNDS ? confirmedIn(ownership) : null;
  if (confirmed?.get(set) === owner) return true;
  for (let i = 0; i < bounds.length; i += 2) {
    const run = runOf(ownership, bounds[i] as number);
    if (ownership.owners[run] !== owner || lastOf(ownership, run) < (bounds[i + 1] as number)) return false;
  }
  confirmed?.set(set, owner);
  return true;
}

/** The same map with every slot of `set` given to `owner`. */
export function assign(ownership: Ownership, set: SlotSet, owner: number): Ownership {
  if (set.count === 0) return ownership;
  const firsts: number[] = [];
  const owners: number[] = [];
  const add = (first: number, last: number, at: number): void => {
    if (last < first || owners.at(-1) === at) return;
    firsts.push(first);
    owners.push(at);
  };
  let next = 0; // index into bounds of the first range that does not end before `at`
  eachRun(ownership, (first, last, before) => {
    let at = first;
    while (at <= last) {
      const from = set.bounds[next] ?? SLOTS;
      const to = set.bounds[next + 1] ?? SLOTS;
      if (from > last) break;
      add(at, from - 1, before);
      add(Math.max(at, from), Math.min(to, last), owner);
      at = Math.min(to, last) + 1;
      if (to > last) return;
      next += 2;
    }
    add(at, last, before);
  });
  return { immutable: true, firsts, owners };
}
