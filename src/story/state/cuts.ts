// What the cuts in force amount to: sides that are walled off, borders that some nodes get past, and single links.
// Source: Survey.cuts. Boundary: pure; names only. walls.ts gives them shapes.
import { isClientName, isTrafficName } from '../../engine/names';
import type { Cut, NodeView } from './run';

type Names = readonly string[];
type Pair = readonly [string, string];
type IsCut = (from: string, to: string) => boolean;

export interface Border {
  readonly inside: Names;
  /** The nodes that they are cut from, unless these are all others. */
  readonly against: Names | null;
  /** Links across the border that work. */
  readonly open: readonly Pair[];
  /** Apart from those links, whether a message gets in, and whether one gets out. */
  readonly letsIn: boolean;
  readonly letsOut: boolean;
}

export interface Division {
  /** Nodes without a way to the largest side and back, not even through other nodes. */
  readonly walled: ReadonlySet<string>;
  readonly borders: readonly Border[];
  /** The cut links that no border stands for. */
  readonly links: readonly Pair[];
}

/** More single links than this are hard to tell apart. */
const mostLinks = 3;

/** Whether a message from one process to another is swallowed. */
export function cutTest(cuts: readonly Cut[]): IsCut {
  const sets = cuts.map(({ from, to, oneWay }) => ({ from: new Set(from), to: new Set(to), oneWay }));
  return (a, b) =>
    sets.some(({ from, to, oneWay }) => (from.has(a) && to.has(b)) || (!oneWay && from.has(b) && to.has(a)));
}

const without = (names: Names, some: Names): Names => {
  const left = new Set(some);
  return names.filter((name) => !left.has(name));
};

const pairsOf = (from: Names, to: Names): Pair[] => from.flatMap((a) => to.map((b): Pair => [a, b]));

/** The connected components of the links that work in both directions. */
function sidesOf(names: Names, isApart: IsCut): Names[] {
  const left = new Set(names);
  const sides: Names[] = [];
  for (const first of left) {
    const side = [first];
    left.delete(first);
    for (const member of side)
      for (const other of left) if (!isApart(member, other) && left.delete(other)) side.push(other);
    sides.push(side);
  }
  return sides;
}

function directions(inside: Names, outside: Names, isCut: IsCut): Pick<Border, 'letsIn' | 'letsOut'> {
  const passes = (from: Names, to: Names) => from.some((a) => to.some((b) => !isCut(a, b) && isCut(b, a)));
  return { letsIn: passes(outside, inside), letsOut: passes(inside, outside) };
}

/** A border of which a few links were healed, or null. */
function leaking(side: Names, names: Names, isCut: IsCut): Border | null {
  const others = without(names, side);
  const [inside, outside] = side.length < others.length ? [side, others] : [others, side];
  const open: Pair[] = [];
  for (const a of inside)
    for (const b of outside) if (!isCut(a, b) && !isCut(b, a) && open.push([a, b]) > mostLinks) return null;
  if (inside.length * outside.length - open.length <= mostLinks) return null;
  return { inside, against: null, open, ...directions(inside, outside, isCut) };
}

/** The parts of cuts that lie within one of the sides. */
const within = (cuts: readonly Cut[], sides: readonly Names[]): Cut[] =>
  sides.flatMap((side) => {
    const members = new Set(side);
    const own = (names: Names) => names.filter((name) => members.has(name));
    return cuts
      .map((cut) => ({ ...cut, from: own(cut.from), to: own(cut.to) }))
      .filter(({ from, to }) => from.length > 0 && to.length > 0);
  });

function divide(cuts: readonly Cut[], names: Names, voters: Names): Division {
  const isCut = cutTest(cuts);
  const isApart: IsCut = (a, b) => isCut(a, b) || isCut(b, a);
  const clients = cuts.flatMap(({ from, to }) => [...from, ...to].filter(isTrafficName));
  const hidden = (side: Names) => side.filter((name) => clients.some((each) => isApart(each, name))).length;
  const isOneLink = names.length === 2 && hidden(names) !== 1;
  const votes = (side: Names) => side.length - without(side, voters).length;
  // Of two equal sides, the one with fewer votes, or else the one without the clients, is walled off.
  const sides = isOneLink
    ? [names]
    : sidesOf(names, isApart).toSorted(
        (a, b) => a.length - b.length || votes(a) - votes(b) || hidden(b) - hidden(a),
      );
  const walled = sides.slice(0, -1);
  const borders = walled.map((inside): Border => ({
    inside,
    against: null,
    open: [],
    ...directions(inside, without(names, inside), isCut),
  }));
  let rest = within(cuts, sides);
  const [leak] = rest.flatMap(({ from, to }) =>
    walled.length > 0 ? [] : (leaking(to, names, isCut) ?? leaking(from, names, isCut) ?? []),
  );
  if (leak) {
    borders.push(leak);
    rest = within(rest, [leak.inside, without(names, leak.inside)]);
  }
  const links: Pair[] = [];
  for (const { from, to } of rest) {
    const [inside, against] = from.length <= to.length ? [from, to] : [to, from];
    if (from.length * to.length <= mostLinks) links.push(...pairsOf(from, to));
    else borders.push({ inside, against, open: [], ...directions(inside, against, isCut) });
  }
  return { walled: new Set(walled.flat()), borders, links };
}

const undivided: Division = { walled: new Set(), borders: [], links: [] };
/** A division looks at every pair of nodes, and cuts seldom change. */
const known = new WeakMap<readonly Cut[], { readonly world: string; readonly division: Division }>();

/** `nodes` are all servers and sentinels. */
export function divisionOf(cuts: readonly Cut[], nodes: readonly NodeView[]): Division {
  if (cuts.length === 0) return undivided;
  const names = nodes.map(({ name }) => name);
  const voters = nodes.flatMap((node) =>
    node.role === 'sentinel' || (node.knows > 0 && node.slots.length > 0) ? node.name : [],
  );
  const before = known.get(cuts);
  const world = `${names.join()} ${voters.join()}`;
  const division = before?.world === world ? before.division : divide(cuts, names, voters);
  known.set(cuts, { world, division });
  return division;
}

/** The clients in the middle cannot talk to this node. A cut of a node from all others spares terminals and its own redis-cli. */
export function isCutFromClients(node: string, cuts: readonly Cut[]): boolean {
  const names = cuts.flatMap(({ from, to }) => [...from, ...to]);
  const isCut = cutTest(cuts);
  return names
    .filter(names.some(isTrafficName) ? isTrafficName : isClientName)
    .some((client) => isCut(client, node) || isCut(node, client));
}
