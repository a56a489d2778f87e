// Assigns each node a column and a row in the Shards view, with one column for each shard, and decides which
// nodes are left out.
// Boundary: no pixels.
import { isWorkloadName } from '../../engine/names.ts';
import { keySlot } from '../../engine/server/keyspace/slot.ts';
import { groupBy } from '../../runs/lists.ts';
import { createCutTest, networkPartitionOf } from '../../story/state/cuts.ts';
import { hasSlots, isSentinel, isServer, nonMemberNames } from '../../story/state/servers.ts';
import { isDeadMaster, serversToFoldLast } from '../diagram/foldOrder.ts';
import { clamp } from '../diagram/geometry.ts';
import type { NodeView, StageInput } from '../diagram/input.ts';
import { nodeGroupsOf } from '../diagram/zones.ts';
import type { NodeGroup } from '../diagram/zones.ts';
import { segmentAt } from './slots.ts';

export interface GridCell {
  readonly name: string;
  readonly column: number;
  readonly row: number;
}

export interface ShardColumn {
  /** Whether the shard is quiet, and shows only the discs of its servers. */
  readonly isNarrow: boolean;
  readonly members: readonly NodeView[];
}

export interface ShardGrid {
  readonly cells: readonly GridCell[];
  /** The number of rows of cards. Without zones, narrow columns have rows of their own. */
  readonly rows: number;
  readonly zones: readonly (NodeGroup & {
    readonly first: number;
    readonly last: number;
    readonly isLost: boolean;
  })[];
}

/**
 * The largest number of shards that all get cards. Heavy traffic allows more, since the top of the traffic slider
 * needs seven masters.
 */
const MAX_WIDE_SHARDS = { usual: 6, heavy: 8 } as const;
/** The widths of a column with its gap, in em: the least, the least under heavy traffic, and the least among narrow ones. */
const COLUMN_EM = { usual: 7.4, heavy: 5.6, amongNarrow: 10.5 } as const;
/** The most servers that stand side by side in a deployment without shards. */
const MAX_SERVERS_IN_ROW = 5;
/** The sort key that puts servers outside the deployment last. */
const OUTSIDER_GROUP = 2e6;

/** Whether a server gives or takes slots in a migration that an operator has started. */
export const isMigrating = (node: NodeView): boolean =>
  isServer(node) && Boolean(node.isResharded || node.movesSlotsTo || node.migrations?.length);

/**
 * Returns the names of the nodes that must be visible, most important first. They change only with an action,
 * a fault, a loss or a selection.
 */
export function nodesToKeepVisible(input: StageInput): string[] {
  const { selection, key, draftKeys = [], ring, nodes, data } = input;
  const { latest = [], keyOwners = [], earlier = [] } = data?.focus ?? {};
  const stopped = nodes.flatMap(({ name, process }) => (process === 'up' ? [] : name));
  return [
    selection,
    ...serversToFoldLast(input),
    ...draftKeys.map((name) => segmentAt(ring, keySlot(name))?.owner),
    ...latest,
    ...earlier.filter((name) => stopped.includes(name)),
    ...stopped,
    // A key has had no owner at the last action if that action has created the cluster.
    ...(keyOwners.length > 0 ? keyOwners : [key?.master]),
    ...earlier,
  ].flatMap((name) => name ?? []);
}

/**
 * Returns at most `maxCount` items in their original order, choosing the preferred ones first and then the
 * earliest.
 */
function takePreferred<T>(all: readonly T[], maxCount: number, preferred: readonly T[]): T[] {
  const kept = new Set([...new Set([...preferred, ...all])].slice(0, maxCount));
  return all.filter((each) => kept.has(each));
}

const rowOf = (node: NodeView): number => (isServer(node) ? (node.row ?? 0) : 0);

/** Returns the servers that need a column of their own, since a single row has no room for all of a column. */
export function serversToDetach(
  columns: readonly ShardColumn[],
  { rows }: ShardGrid,
  input: StageInput,
): string[] {
  if (rows > 1 || columns.every(({ members }) => members.length === 1)) return [];
  return [...serversToFoldLast(input), ...input.nodes.filter(isDeadMaster).map(({ name }) => name)];
}

export const wantedNodes = ({ nodes, only }: StageInput): NodeView[] =>
  nodes.filter(({ name }) => only?.includes(name) ?? true);

/** Returns the sentinels on each side of a cut. */
export const sentinelGroupsOf = (
  nodes: readonly NodeView[],
  { cuts, nodes: all }: StageInput,
): NodeView[][] => {
  const { borders } = networkPartitionOf(cuts, all);
  const sideOf = ({ name }: NodeView): number => borders.findIndex(({ inside }) => inside.includes(name));
  // A group stands on the side of the picture where its servers are.
  const placeOf = ([first]: readonly NodeView[]): number => {
    const at = all.findIndex(
      (node) => isServer(node) && first !== undefined && sideOf(node) === sideOf(first),
    );
    return at < 0 ? Infinity : at;
  };
  return [...groupBy(nodes.filter(isSentinel), sideOf).values()].toSorted(
    (a, b) => placeOf(a) - placeOf(b) || 0,
  );
};

/**
 * Returns the columns of a cluster in a width of `room` em. If not all shards have room for cards, the quiet ones
 * get `narrow` em each, and only beyond that some are left out. Each of the `detached` servers gets a column of
 * its own, left of its shard's, so that a single row shows both it and its successor.
 */
export function shardColumns(
  input: StageInput,
  room: number,
  narrow: number,
  detached: readonly string[],
): ShardColumn[] {
  const nodes = wantedNodes(input).filter(isServer);
  const outsiders = nonMemberNames(input.nodes, input.deployment);
  const homes = new Map(nodes.map(({ name, shard }) => [name, outsiders.has(name) ? OUTSIDER_GROUP : shard]));
  const groups = new Map(
    [...homes].map(([name, home], at) => [
      name,
      detached.includes(name) && home < OUTSIDER_GROUP ? home - 1 / (at + 2) : home,
    ]),
  );
  const all = [...new Set(groups.values())].toSorted((a, b) => a - b);
  const columnsOf = (names: readonly string[]): number[] =>
    [
      ...new Set([...names.map((name) => groups.get(name)), ...detached.map((name) => homes.get(name))]),
    ].flatMap((group) => (group !== undefined && all.includes(group) ? group : []));
  const load = input.data?.isHeavy ? 'heavy' : 'usual';
  const maxWide = Math.max(
    2,
    Math.min(MAX_WIDE_SHARDS[load] + Math.sign(outsiders.size), Math.floor(room / COLUMN_EM[load])),
  );
  const notable = columnsOf([...nodesToKeepVisible(input), ...outsiders]);
  const besideAll = Math.floor((room - all.length * narrow) / (COLUMN_EM.amongNarrow - narrow));
  const wideCount = Math.min(maxWide, Math.max(1, besideAll, columnsOf(serversToFoldLast(input)).length));
  const wide = all.length <= maxWide ? all : notable.slice(0, wideCount);
  const narrowCount = Math.max(0, Math.floor((room - wide.length * COLUMN_EM.amongNarrow) / narrow));
  // The last column has the server that was added last.
  return takePreferred(all, wide.length + narrowCount, [...wide, ...notable, ...all.slice(-1)]).map(
    (group) => ({
      isNarrow: !wide.includes(group),
      members: nodes
        .filter(({ name }) => groups.get(name) === group)
        .toSorted((a, b) => (group === OUTSIDER_GROUP ? 0 : rowOf(a) - rowOf(b))),
    }),
  );
}

/** Returns how many servers of a deployment without shards stand side by side in a width of `room` em. */
export const serversInRow = (input: StageInput, room: number): number =>
  Math.min(
    wantedNodes(input).filter(isServer).length,
    clamp(2, Math.floor(room / (COLUMN_EM.usual + 1)), MAX_SERVERS_IN_ROW),
  );

/** Deals the servers of a deployment without shards to columns. They keep their places when their roles change. */
export function serverColumns(input: StageInput, count: number, maxRows: number): ShardColumn[] {
  const servers = wantedNodes(input).filter(isServer);
  const shown = mostNeeded(servers, count * maxRows, input);
  return Array.from({ length: count }, (_, column) => ({
    isNarrow: false,
    members: shown.filter((_node, at) => at % count === column),
  }));
}

/** Returns the `maxCount` servers that the picture needs most, in their order. */
function mostNeeded(members: readonly NodeView[], maxCount: number, input: StageInput): NodeView[] {
  const foldedLast = serversToFoldLast(input);
  const named = nodesToKeepVisible(input).flatMap((name) => members.filter((node) => node.name === name));
  // Without its owner, a column would show the slots at a replica.
  const owners = members.filter(hasSlots);
  const masters = members.filter(({ role }) => role === 'master');
  const first = [owners.filter(({ process }) => process !== 'dead'), named].flatMap(([node]) => node ?? []);
  const kept = named.some(({ name }) => foldedLast.includes(name))
    ? named.filter(({ name }) => name === input.selection || foldedLast.includes(name))
    : [];
  return takePreferred(members, maxCount, [...kept, ...first, ...owners, ...named, ...masters]);
}

const packCells = (columns: readonly (readonly NodeView[])[], first = 0): GridCell[] =>
  columns.flatMap((members, column) => members.map(({ name }, at) => ({ name, column, row: first + at })));

const rowsIn = (cells: readonly GridCell[]): number => Math.max(0, ...cells.map(({ row }) => row + 1));

/**
 * Returns a grid whose rows are grouped by zone. A zone has as many rows as it
 * has servers of one shard. Nodes without a zone follow. Lost zones come last, so that no traffic crosses them.
 */
export function gridByZone(columns: readonly ShardColumn[], input: StageInput): ShardGrid {
  const wanted = wantedNodes(input);
  const groups = nodeGroupsOf(input).filter(({ kind }) => kind !== 'outside');
  const isLost = ({ members }: NodeGroup): boolean =>
    input.nodes.every(({ name, process }) => process === 'dead' || !members.includes(name));
  const cells: GridCell[] = [];
  let rows = 0;
  const zones = [...groups.filter((zone) => !isLost(zone)), null, ...groups.filter(isLost)].flatMap(
    (zone) => {
      const belongs = ({ name }: NodeView): boolean =>
        (groups.find(({ members }) => members.includes(name)) ?? null) === zone;
      const first = rows;
      cells.push(
        ...packCells(
          columns.map(({ members }) => members.filter(belongs)),
          first,
        ),
      );
      const sentinels = wanted.filter(isSentinel).filter(belongs);
      cells.push(...sentinels.map(({ name }) => ({ name, column: columns.length, row: first })));
      rows = rowsIn(cells);
      return zone && rows > first ? { ...zone, first, last: rows - 1, isLost: isLost(zone) } : [];
    },
  );
  return { cells, zones, rows };
}

/**
 * Returns a grid in which each server of a cluster keeps its own row. If a spare replica could migrate to a
 * full column, a row is kept free for it.
 */
function gridWithFixedRows(columns: readonly ShardColumn[], maxRows: number): ShardGrid {
  const cells = columns.flatMap(({ members }, column) =>
    members.map((node, at) => ({ name: node.name, column, row: Math.max(at, rowOf(node)) })),
  );
  const servers = columns.flatMap(({ members }) => members.filter(isServer));
  const used = rowsIn(cells);
  const deepest = Math.max(used, ...servers.map(({ rows = 0 }) => rows));
  const mayGrow = deepest > 2 && columns.filter(({ members }) => members.length === deepest).length > 1;
  return { cells, zones: [], rows: Math.max(used, Math.min(maxRows, deepest + (mayGrow ? 1 : 0))) };
}

/**
 * Moves the master that the clients reach to the top of each column, where their requests arrive. So a promoted
 * replica changes places with the server there, unless a cut keeps the clients with the old master.
 */
function withMastersOnTop(
  cells: readonly GridCell[],
  columns: readonly ShardColumn[],
  input: StageInput,
): GridCell[] {
  const isCut = createCutTest(input.cuts);
  const client = input.processes.findLast(isWorkloadName) ?? '';
  const tops = columns.map(({ members }) => {
    const owner = members.find(hasSlots);
    const isOld = (node: NodeView): boolean =>
      node.role === 'master' && node.process === 'up' && !isCut(client, node.name);
    return ((owner && isCut(client, owner.name) ? members.find(isOld) : undefined) ?? owner)?.name;
  });
  return cells.map((cell) => {
    const top = cells.find(({ name }) => name === tops[cell.column]);
    return cell === top
      ? { ...cell, row: 0 }
      : top && cell.row === 0 && cell.column === top.column
        ? { ...cell, row: top.row }
        : cell;
  });
}

/**
 * Returns the grid without zones: with fixed rows if they fit, or else packed with some servers left out.
 * `maxRows` has the limits for cards and for narrow columns.
 */
export function plainGrid(
  columns: readonly ShardColumn[],
  input: StageInput,
  maxRows: { readonly cards: number; readonly narrow: number },
): ShardGrid {
  const wide = columns.map((column) => (column.isNarrow ? { ...column, members: [] } : column));
  const packed = (isNarrow: boolean, count: number): GridCell[] =>
    packCells(
      columns.map((column) => (column.isNarrow === isNarrow ? mostNeeded(column.members, count, input) : [])),
    );
  const fixed = input.deployment === 'cluster' && !input.only && gridWithFixedRows(wide, maxRows.cards);
  const cards = packed(false, maxRows.cards);
  const { cells, rows } =
    fixed && fixed.rows <= maxRows.cards ? fixed : { cells: cards, rows: rowsIn(cards) };
  return {
    cells: withMastersOnTop([...cells, ...packed(true, maxRows.narrow)], columns, input),
    zones: [],
    rows,
  };
}
