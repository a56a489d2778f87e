// The column and the row of each node, and which nodes are left out. Boundary: no pixels.
import { isTrafficName } from '../../engine/names';
import { keySlot } from '../../engine/server/keyspace/slot';
import { hasSlots, isServer, outsidersIn } from '../../story/state/servers';
import type { NodeView, StageInput } from '../diagram/stage';
import { zonesOf } from '../diagram/zones';
import type { Zone } from '../diagram/zones';
import type { Cell } from './shapes';
import { segmentAt } from './slots';

export interface Column {
  readonly isApart: boolean;
  readonly members: readonly NodeView[];
}

export interface Grid {
  readonly cells: readonly Cell[];
  readonly rows: number;
  readonly zones: readonly (Zone & { readonly first: number; readonly last: number })[];
}

/** Under heavy traffic there are more, since the slider's end needs seven masters. */
const MOST_SHARDS = { usual: 6, heavy: 8 } as const;
/** These columns come after those of all shards. */
const SENTINELS = 1e6;
const APART = 2e6;

/** The nodes that must be in sight, the most important first. */
function important({
  subject,
  selection,
  key,
  draftKeys = [],
  exchanges,
  ring,
  nodes,
}: StageInput): string[] {
  const asked = exchanges.flatMap(({ client, hops }) => (isTrafficName(client) ? [] : hops));
  return [
    selection,
    ...draftKeys.map((draft) => segmentAt(ring, keySlot(draft))?.owner),
    ...(subject?.nodes ?? []),
    key?.master,
    ...asked.map(({ to }) => to),
    ...nodes.flatMap(({ name, state }) => (state === 'up' ? [] : name)),
  ].flatMap((name) => name ?? []);
}

/** At most so many, in their order: the preferred ones, and then the first. */
function limited<T>(all: readonly T[], most: number, preferred: readonly T[]): T[] {
  const kept = new Set([...new Set([...preferred, ...all])].slice(0, most));
  return all.filter((each) => kept.has(each));
}

const rowOf = (node: NodeView): number => (isServer(node) ? (node.row ?? 0) : 0);

export function columnsOf(input: StageInput, most: number): Column[] {
  const { nodes, deployment, only } = input;
  const isSlotted = deployment === 'cluster';
  const outsiders = outsidersIn(nodes, deployment);
  const groups = new Map(
    nodes
      .filter(({ name }) => only?.includes(name) ?? true)
      .map((node) => [
        node.name,
        !isServer(node) ? SENTINELS : outsiders.has(node.name) ? APART : isSlotted ? node.shard : 0,
      ]),
  );
  const all = [...new Set(groups.values())].toSorted((a, b) => a - b);
  const preferred = important(input).flatMap((name) => groups.get(name) ?? []);
  const shards = MOST_SHARDS[input.data?.isHeavy ? 'heavy' : 'usual'];
  return limited(all, Math.min(most, shards + (outsiders.size > 0 ? 1 : 0)), preferred).map((group) => ({
    isApart: group === APART,
    members: nodes
      .filter(({ name }) => groups.get(name) === group)
      .toSorted((a, b) => (isSlotted && group !== APART ? rowOf(a) - rowOf(b) : 0)),
  }));
}

const packed = (columns: readonly (readonly NodeView[])[], first = 0): Cell[] =>
  columns.flatMap((members, column) => members.map(({ name }, at) => ({ name, column, row: first + at })));

const rowsIn = (cells: readonly Cell[]): number => Math.max(0, ...cells.map(({ row }) => row + 1));

/** A zone has as many rows as it has servers of one shard. Nodes without a zone come last. */
function inZones(columns: readonly Column[], input: StageInput): Grid | null {
  const cells: Cell[] = [];
  const add = (belongs: (node: NodeView) => boolean): void =>
    void cells.push(
      ...packed(
        columns.map(({ members }) => members.filter(belongs)),
        rowsIn(cells),
      ),
    );
  const zones = zonesOf(input).flatMap((zone) => {
    const { kind, name } = zone;
    const first = rowsIn(cells);
    if (kind !== 'outside') add((node) => node[kind] === name);
    return rowsIn(cells) > first ? { ...zone, first, last: rowsIn(cells) - 1 } : [];
  });
  add((node) => cells.every(({ name }) => name !== node.name));
  return zones.length > 0 ? { cells, zones, rows: rowsIn(cells) } : null;
}

/** Each server of a cluster keeps its row. Where a spare replica could migrate to a full column, a row is kept free for it. */
function inOwnRows(columns: readonly Column[], most: number): Grid {
  const cells = columns.flatMap(({ members, isApart }, column) =>
    members.map((node, at) => ({ name: node.name, column, row: isApart ? at : Math.max(at, rowOf(node)) })),
  );
  const servers = columns.flatMap(({ members }) => members.filter(isServer));
  const used = rowsIn(cells);
  const deepest = Math.max(used, ...servers.map(({ rows = 0 }) => rows));
  const mayGrow = deepest > 2 && columns.filter(({ members }) => members.length === deepest).length > 1;
  return { cells, zones: [], rows: Math.max(used, Math.min(most, deepest + (mayGrow ? 1 : 0))) };
}

/** A promoted replica changes places with the server at the top of its column, where the slots arrive. */
function withOwnersOnTop(cells: readonly Cell[], columns: readonly Column[]): Cell[] {
  const owners = columns.map(({ members, isApart }) => (isApart ? undefined : members.find(hasSlots)?.name));
  return cells.map((cell) => {
    const owner = cells.find(({ name }) => name === owners[cell.column]);
    return cell === owner
      ? { ...cell, row: 0 }
      : owner && cell.row === 0
        ? { ...cell, row: owner.row }
        : cell;
  });
}

/** `most` has the limits of rows with zones and without. */
export function gridOf(
  columns: readonly Column[],
  input: StageInput,
  most: { readonly zoned: number; readonly plain: number },
): Grid {
  const zoned = inZones(columns, input);
  if (zoned && zoned.rows <= most.zoned) return zoned;
  const own = input.deployment === 'cluster' && !input.only && inOwnRows(columns, most.plain);
  if (own && own.rows <= most.plain) return { ...own, cells: withOwnersOnTop(own.cells, columns) };
  const names = important(input);
  const cells = packed(
    columns.map(({ members }) =>
      limited(members, most.plain, [
        ...names.flatMap((name) => members.filter((node) => node.name === name)),
        ...members.filter(({ role }) => role === 'master'),
      ]),
    ),
  );
  return { cells: withOwnersOnTop(cells, columns), zones: [], rows: Math.max(1, rowsIn(cells)) };
}
