// Assigns each node a column and a row in the Shards view, with one column for each shard, and decides which
// nodes are left out.
// Boundary: no pixels.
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

/**
 * The largest number of shards that are shown. Heavy traffic allows more, since the top of the traffic slider
 * needs seven masters.
 */
const MOST_SHARDS = { usual: 6, heavy: 8 } as const;
/**
 * Sort keys that put the columns of sentinels, and of servers outside the deployment, after those of all
 * shards.
 */
const SENTINELS = 1e6;
const APART = 2e6;

/** Returns the names of the nodes that must be visible, most important first. */
function important({
  subject,
  selection,
  key,
  draftKeys = [],
  exchanges,
  ring,
  nodes,
}: StageInput): string[] {
  const userHops = exchanges.flatMap(({ client, hops }) => (isTrafficName(client) ? [] : hops));
  return [
    selection,
    ...draftKeys.map((draft) => segmentAt(ring, keySlot(draft))?.owner),
    ...(subject?.nodes ?? []),
    key?.master,
    ...userHops.map(({ to }) => to),
    ...nodes.flatMap(({ name, state }) => (state === 'up' ? [] : name)),
  ].flatMap((name) => name ?? []);
}

/**
 * Returns at most `maxCount` items in their original order, choosing the preferred ones first and then the
 * earliest.
 */
function limited<T>(all: readonly T[], maxCount: number, preferred: readonly T[]): T[] {
  const kept = new Set([...new Set([...preferred, ...all])].slice(0, maxCount));
  return all.filter((each) => kept.has(each));
}

const rowOf = (node: NodeView): number => (isServer(node) ? (node.row ?? 0) : 0);

export function columnsOf(input: StageInput, maxColumns: number): Column[] {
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
  const maxShards = MOST_SHARDS[input.data?.isHeavy ? 'heavy' : 'usual'];
  return limited(all, Math.min(maxColumns, maxShards + (outsiders.size > 0 ? 1 : 0)), preferred).map(
    (group) => ({
      isApart: group === APART,
      members: nodes
        .filter(({ name }) => groups.get(name) === group)
        .toSorted((a, b) => (isSlotted && group !== APART ? rowOf(a) - rowOf(b) : 0)),
    }),
  );
}

const packed = (columns: readonly (readonly NodeView[])[], first = 0): Cell[] =>
  columns.flatMap((members, column) => members.map(({ name }, at) => ({ name, column, row: first + at })));

const rowsIn = (cells: readonly Cell[]): number => Math.max(0, ...cells.map(({ row }) => row + 1));

/**
 * Returns a grid whose rows are grouped by zone, or null if there are no zones. A zone has as many rows as it
 * has servers of one shard. Nodes without a zone come last.
 */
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

/**
 * Returns a grid in which each server of a cluster keeps its own row. If a spare replica could migrate to a
 * full column, a row is kept free for it.
 */
function inOwnRows(columns: readonly Column[], maxRows: number): Grid {
  const cells = columns.flatMap(({ members, isApart }, column) =>
    members.map((node, at) => ({ name: node.name, column, row: isApart ? at : Math.max(at, rowOf(node)) })),
  );
  const servers = columns.flatMap(({ members }) => members.filter(isServer));
  const used = rowsIn(cells);
  const deepest = Math.max(used, ...servers.map(({ rows = 0 }) => rows));
  const mayGrow = deepest > 2 && columns.filter(({ members }) => members.length === deepest).length > 1;
  return { cells, zones: [], rows: Math.max(used, Math.min(maxRows, deepest + (mayGrow ? 1 : 0))) };
}

/**
 * Moves each shard's slot owner to the top of its column, where the slots arrive. So a promoted replica
 * changes places with the server there.
 */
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

/**
 * Returns the grid that fits: grouped by zone, or with fixed rows, or packed with some nodes left out.
 * `maxRows` has the limits with zones and without.
 */
export function gridOf(
  columns: readonly Column[],
  input: StageInput,
  maxRows: { readonly zoned: number; readonly plain: number },
): Grid {
  const zoned = inZones(columns, input);
  if (zoned && zoned.rows <= maxRows.zoned) return zoned;
  const fixed = input.deployment === 'cluster' && !input.only && inOwnRows(columns, maxRows.plain);
  if (fixed && fixed.rows <= maxRows.plain) return { ...fixed, cells: withOwnersOnTop(fixed.cells, columns) };
  const names = important(input);
  const cells = packed(
    columns.map(({ members }) =>
      limited(members, maxRows.plain, [
        ...names.flatMap((name) => members.filter((node) => node.name === name)),
        ...members.filter(({ role }) => role === 'master'),
      ]),
    ),
  );
  return { cells: withOwnersOnTop(cells, columns), zones: [], rows: Math.max(1, rowsIn(cells)) };
}
