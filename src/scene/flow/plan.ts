// Plans Flow at its natural size: which servers get a row, and how high everything is. What does not fit is made
// plainer, or folded.
// Boundary: all lengths are in em of a label. layout.ts turns the plan into pixels.
import { isTrafficName } from '../../engine/names.ts';
import { isLongName, radiusForMark } from '../diagram/abbreviations.ts';
import type { Size } from '../diagram/boxPlacement.ts';
import { richestPlan } from '../diagram/fit.ts';
import type { StageInput } from '../diagram/input.ts';
import type { ViewLayoutRequest } from '../diagram/layout.ts';
import { SENTINEL_GROUP_EM } from '../diagram/sentinelGroups.ts';
import { nodeGroupsOf } from '../diagram/zones.ts';
import type { NodeGroup } from '../diagram/zones.ts';
import { MAX_SERVER_ROWS, clientsOn, groupIntoIslands, shownServers } from './rows.ts';
import type { FlowBand, FlowRow, Island } from './rows.ts';

export interface FlowPlan {
  /**
   * Where a row has its tiles: `wide` beside its label, `stacked` under its node and label, and `compact` under
   * its label only. Clients are left of wide rows, and above the others.
   */
  readonly form: 'wide' | 'stacked' | 'compact';
  readonly shown: readonly string[];
  readonly islands: readonly Island[];
  /** The height of the clients' cards, or 0 if they have no room. */
  readonly client: number;
  /** The radius of a master. */
  readonly radius: number;
  readonly tile: number;
  readonly labelLines: number;
  /** Whether captions hang under their tiles. Otherwise they stand beside the tiles, or beside the label. */
  readonly hasCaptionLine: boolean;
  /** The room below a node, for its replication arrow. */
  readonly link: number;
  /** The room above a group of sentinels for its line, and below it for its messages. */
  readonly aboveSentinels: number;
  readonly belowSentinels: number;
  /** The least height of a single server's disk. */
  readonly disk: number;
}

/** The smallest tile that a phone draws, px. */
export const MIN_TILE_PX = 28;
/** The smallest tile of a stage that has no room for those. */
const TINY_TILE_EM = 1.3;
/** The widths of the stage from which clients are drawn, and from which rows are wide. */
const MIN_WIDTH_EM = { clients: 22, wide: 44, wideCluster: 47 };
/** The gap between the clients and the first row below them. */
export const CLIENT_GAP_EM = 1.2;
/** The room above the crowns of a shared row, through which lines reach them. */
export const SHARED_GAP_EM = 1;
/** The room for the bracket between tiles and their caption. */
export const BRACKET_EM = 0.55;
/** How far a crown reaches above the centre of its node. */
export const CROWN_RADII = 1.7;
const PARTITION_EM = 1.7;
const ZONE_EM = { above: 0.7, inside: 0.9, below: 0.45 };
/** The room between a single server's memory and its disk, for the arrow between them. */
const DISK_ARROW_EM = 2.4;

/** Whether more writes may come than an author has made, from a workload or from a person. */
export const hasOpenEnd = ({ hasField, processes }: StageInput): boolean =>
  hasField === true || processes.some(isTrafficName);

/** Returns a row's height, and the distances from its top to the middles of its node, its label and its tiles. */
export function rowHeights({ form, radius, tile, labelLines, hasCaptionLine, link }: FlowPlan, line: number) {
  const label = labelLines * line;
  const below = tile / 2 + (hasCaptionLine ? BRACKET_EM + line + 0.1 : 0.4);
  const crown = CROWN_RADII * radius;
  if (form === 'wide') {
    const y = Math.max(crown, tile / 2, label / 2);
    return { node: y, label: y, strip: y, height: y + Math.max(radius + link, below, label / 2) };
  }
  if (form === 'stacked') {
    const strip = crown + Math.max(radius, label / 2) + 0.45 + tile / 2;
    return { node: crown, label: crown, strip, height: strip + below + link / 2 };
  }
  const block = label + 0.3 + tile;
  const node = Math.max(crown, block / 2);
  const top = Math.max(0, node - block / 2 - 0.2);
  const strip = top + block - tile / 2;
  return {
    node,
    label: top + 0.1 + label / 2,
    strip,
    height: Math.max(node + radius + link, strip + below + link / 4),
  };
}

/** Stacks the islands from top to bottom. Each part gets its distance from the top of the picture. */
export function stackOf(plan: FlowPlan, request: ViewLayoutRequest) {
  const { input, type } = request;
  const line = type.line / type.facts;
  const { height: rowHeight } = rowHeights(plan, line);
  // The title of a single server's memory keeps the clients at a distance already.
  const clientGap = input.data?.disk ? 0.2 : CLIENT_GAP_EM;
  let y = 0;
  const take = (above: number, height: number) => ({ top: (y += above), bottom: (y += height) });
  function placeRow(row: FlowRow) {
    if (row.kind === 'others')
      return { row, ...take(0, (CROWN_RADII + 1) * leastRadius(request) + SHARED_GAP_EM + 0.3) };
    if (row.kind === 'disk')
      return { row, ...take(0.3, Math.max(plan.disk, rowHeight + 0.6 + DISK_ARROW_EM)) };
    return { row, ...take(input.data?.disk ? line + 0.4 : 0, rowHeight) };
  }
  function placeBand({ zone, rows, sentinels }: FlowBand) {
    const { top } = take(zone ? ZONE_EM.above : 0, zone ? ZONE_EM.inside : 0);
    const placed = rows.map(placeRow);
    const above = rows.length === 0 || zone ? 0.2 : plan.aboveSentinels;
    const group = sentinels.length > 0 ? take(above, SENTINEL_GROUP_EM.height) : null;
    take(sentinels.length > 1 ? plan.belowSentinels : 0, zone ? ZONE_EM.below : 0);
    return { zone, sentinels, rows: placed, group, top, bottom: y };
  }
  const islands = plan.islands.map((island, at) => {
    const { top } = take(at > 0 ? PARTITION_EM : 0, 0);
    const clients = plan.client > 0 ? clientsOn(island, plan.islands.length, input) : null;
    if (clients && plan.form !== 'wide') take(plan.client, clientGap);
    return { ...island, clients, bands: island.bands.map(placeBand), top, bottom: y };
  });
  return { islands, height: y };
}

/** Returns the radius at which every server has room for its name. A long name goes in the label. */
export const leastRadius = ({ input, type }: ViewLayoutRequest): number =>
  Math.max(
    1.1,
    ...input.nodes.map(({ name }) => (isLongName(name) ? 0 : radiusForMark(name, type.least) / type.facts)),
  );

/** Yields the plainest plans, from that which shows most. Zones go first, then rows, large tiles and the clients. */
function* plainestPlans(room: Size, request: ViewLayoutRequest): Generator<FlowPlan> {
  const { input, type } = request;
  const isCluster = input.deployment === 'cluster';
  const isRoomy = room.width >= MIN_WIDTH_EM.clients;
  const plan = (maxRows: number, zones: readonly NodeGroup[] = []): FlowPlan => {
    const shown = shownServers(input, maxRows);
    const isWide = room.width >= MIN_WIDTH_EM[isCluster ? 'wideCluster' : 'wide'];
    return {
      form: isWide ? 'wide' : 'compact',
      shown: shown.map(({ name }) => name),
      islands: groupIntoIslands(input, shown, zones),
      client: isRoomy || isCluster ? 2.2 : 0,
      radius: leastRadius(request),
      tile: isRoomy ? Math.max(TINY_TILE_EM, MIN_TILE_PX / type.facts) : TINY_TILE_EM,
      labelLines: 1,
      hasCaptionLine: false,
      link: 0.1,
      aboveSentinels: 0.3,
      belowSentinels: 0,
      disk: 0,
    };
  };
  const zones = nodeGroupsOf(input);
  for (let maxRows = MAX_SERVER_ROWS; maxRows >= 3; maxRows--) {
    if (zones.length > 0) yield plan(maxRows, zones);
    yield plan(maxRows);
  }
  for (const small of [3, 2].map((maxRows) => ({ ...plan(maxRows), tile: TINY_TILE_EM }))) {
    yield small;
    yield { ...small, client: 0 };
  }
}

/** Lists what a picture gains if it has the height, the most important first. */
function improvementsOf(
  { form, shown, radius, tile, client }: FlowPlan,
  room: Size,
  { input }: ViewLayoutRequest,
): (Partial<FlowPlan> | false)[] {
  const isWide = form === 'wide';
  const isRoomy = room.width >= MIN_WIDTH_EM.clients;
  const hasCommands = input.hasField === true || !input.processes.some(isTrafficName);
  return [
    isWide && { labelLines: 2 },
    { belowSentinels: SENTINEL_GROUP_EM.lane, aboveSentinels: 0.8 },
    // Ballots are below a node, so a cluster has no tiles there.
    !isWide && input.deployment !== 'cluster' && hasOpenEnd(input) && { form: 'stacked', labelLines: 2 },
    { hasCaptionLine: true },
    { labelLines: 2 },
    { disk: 10 },
    { tile: Math.max(tile, isRoomy ? 2.5 : 1.8) },
    isRoomy && { radius: Math.max(radius, 1.5) },
    { link: 1.6 },
    { aboveSentinels: isWide ? 1.8 : 1.2 },
    !isWide && client > 0 && hasCommands && { client: 3.4 },
    isWide && shown.length <= 2 && { radius: Math.max(radius, 2), tile: 2.7, link: 3 },
    !isWide && isRoomy && { tile: Math.max(tile, 3), radius: Math.max(radius, 1.9) },
  ];
}

/** Returns the richest plan that fits the room, or else the lowest. */
export function planFlow(room: Size, request: ViewLayoutRequest): FlowPlan {
  const heightOf = (plan: FlowPlan): number => stackOf(plan, request).height;
  const fits = (plan: FlowPlan): boolean => heightOf(plan) <= room.height;
  const tried: FlowPlan[] = [];
  for (const plan of plainestPlans(room, request)) {
    if (fits(plan)) return richestPlan(plan, improvementsOf(plan, room, request), fits);
    tried.push(plan);
  }
  return tried.reduce((lowest, plan) => (heightOf(plan) < heightOf(lowest) ? plan : lowest));
}
