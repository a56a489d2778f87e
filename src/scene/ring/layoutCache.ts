// Caches the ring's layout, and recomputes it only when the nodes, the stage's size or the masters change.
// Boundary: no DOM.
import { MIN_NODES_FOR_FEW_LABELS } from '../diagram/layout';
import { isLongName, displayName } from '../diagram/abbreviations';
import { conditionOf, hasSlots, isServer, nonMemberNames, shardOf } from '../../story/state/servers';
import type { NodeView, StageInput } from '../diagram/input';
import { isFailoverCandidate } from '../diagram/status';
import { fontSizesFor } from '../diagram/fontSizes';
import type { MeasureText, FontSizes } from '../diagram/fontSizes';
import type { LabelSpace } from './labelReservation';
import { computeRingLayout, chooseRingSizing } from './layout';
import type { RingLayoutRequest } from './ringGeometry';
import { clusterAngles, slotlessAngles, largestSlotArcs, angleOutsideArc } from './nodePositions';
import type { NodeAngles, SlotArcs } from './nodePositions';
import type { RingLayout } from './shapes';

export interface RingLayoutCache {
  input: StageInput | null;
  nodesKey: string;
  angles: NodeAngles;
  stageKey: string;
  sizing: ReturnType<typeof chooseRingSizing> | null;
  layoutKey: string;
  layout: RingLayout | null;
}

interface StageSize {
  readonly width: number;
  readonly height: number;
}

export const createLayoutCache = (): RingLayoutCache => ({
  input: null,
  nodesKey: '',
  angles: new Map(),
  stageKey: '',
  sizing: null,
  layoutKey: '',
  layout: null,
});

/**
 * The largest angle (radians) between a node and its slots. A spoke that reached further round the ring would
 * cross it.
 */
const MAX_SPOKE_ANGLE = 0.9;

/**
 * Whether every node is still near its shard's slots. While slots move, nodes keep their places as long as
 * this holds; otherwise they would wander round the ring. A paused picture has no such memory.
 */
const areNearTheirSlots = (nodes: readonly NodeView[], angles: NodeAngles, slotArcs: SlotArcs): boolean =>
  nodes.every((node) => {
    const arc = slotArcs.get(shardOf(node));
    return !arc || angleOutsideArc(arc, angles.get(node.name) ?? 0) < MAX_SPOKE_ANGLE;
  });

/** The largest number of nodes that are chosen for a label when there is no room to label all. */
const MAX_NOTABLE_NODES = 9;

/**
 * Returns the names of the nodes that most need a label: election candidates first, then the selected node,
 * then failed and impaired ones. In a small world, masters count too.
 */
function notableNodes({ nodes, selection, whatIf }: StageInput): string[] {
  const isCrowd = nodes.length >= MIN_NODES_FOR_FEW_LABELS;
  const weightOf = (node: NodeView): number =>
    (isFailoverCandidate(node) ? 8 : 0) +
    (selection === node.name ? 4 : 0) +
    (whatIf?.names.includes(node.name) && whatIf.names.length <= MAX_NOTABLE_NODES ? 2 : 0) +
    (node.process === 'dead' || node.state === 'failed' ? 2 : 0) +
    (conditionOf(node) || (!isCrowd && hasSlots(node)) ? 1 : 0);
  return nodes
    .filter((node) => weightOf(node) > 0)
    .toSorted((a, b) => weightOf(b) - weightOf(a))
    .slice(0, MAX_NOTABLE_NODES)
    .map(({ name }) => name);
}

function updateAngles(cache: RingLayoutCache, { deployment, nodes, ring, playing }: StageInput): void {
  const nodesKey = `${deployment} ${nodes.map((node) => `${node.name}:${shardOf(node)}:${node.zone}`).join()}`;
  const slotArcs = largestSlotArcs(ring);
  const isSame = nodesKey === cache.nodesKey;
  if (isSame && deployment === 'cluster' && playing && areNearTheirSlots(nodes, cache.angles, slotArcs))
    return;
  const angles = deployment === 'cluster' ? clusterAngles(nodes, slotArcs) : slotlessAngles(nodes);
  if (isSame && [...angles].every(([name, angle]) => cache.angles.get(name) === angle)) return;
  cache.nodesKey = nodesKey;
  cache.angles = angles;
  cache.sizing = null;
}

/**
 * Returns the sizes to reserve for the widest label of a healthy node, with two lines and with one. They do
 * not depend on which nodes are masters.
 */
function labelSpacesFor(
  { nodes, texts, deployment }: StageInput,
  { title, facts, line }: FontSizes,
  measure: MeasureText,
): LabelSpace[] {
  const server = nodes.find(isServer);
  const longNamed = nodes.filter(({ name }) => isLongName(name));
  const nameWidth = Math.max(
    0,
    ...longNamed.map(({ name }) => measure(displayName(name), 'strong', title) + 2),
  );
  if (!server || nodes.length >= MIN_NODES_FOR_FEW_LABELS)
    return [
      {
        width: Math.max(facts * 8, nameWidth),
        height: line * 2,
        lines: 2,
        hasName: longNamed.length > 0,
        isCrowd: true,
      },
    ];
  const healthyStatus = {
    offset: 0,
    lag: 0,
    behind: 0,
    doubt: null,
    kind: deployment === 'cluster' ? 'serves' : 'allWrites',
    blocker: null,
    others: [],
  } as const;
  const roleWidths = nodes.map(({ name, zone }) => {
    const node = { ...server, zone, master: isLongName(name) ? null : 'n1' };
    if (!isLongName(name)) return measure(texts.role(node, 'replica'), 'strong', title) + 2;
    return (
      Math.max(
        ...(['replica', 'master'] as const).map((role) => measure(texts.role(node, role), 'plain', facts)),
      ) + 2
    );
  });
  const [state = ''] = texts.state({ ...server, role: 'master', slots: [[10_923, 16_383]] }, healthyStatus);
  const hasName = longNamed.length > 0;
  const firstLineWidth = Math.max(
    nameWidth,
    ...roleWidths.filter((_, at) => !isLongName(nodes[at]?.name ?? '')),
  );
  return [
    {
      width: Math.max(
        firstLineWidth,
        ...roleWidths,
        hasName ? facts * 6 : measure(state, 'plain', facts) + 2,
      ),
      height: line * 2,
      lines: 2,
      hasName,
    },
    { width: firstLineWidth, height: line, lines: 1, hasName },
  ];
}

/** Returns the ring's layout for this input and stage size, and updates the cache if it is out of date. */
export function cachedRingLayout(
  cache: RingLayoutCache,
  input: StageInput,
  { width, height }: StageSize,
  measure: MeasureText,
): RingLayout {
  const { nodes, ring, selection, settings, deployment, largestRing = Infinity } = input;
  const before = cache.input;
  const type = fontSizesFor(width, settings.theme);
  const stageKey = `${width}x${height} ${type.title} ${input.texts.stage}`;
  const isSame =
    before?.nodes === nodes &&
    before.ring === ring &&
    before.playing === input.playing &&
    before.selection === selection &&
    before.whatIf === input.whatIf &&
    before.largestRing === input.largestRing &&
    cache.stageKey === stageKey;
  if (isSame && cache.layout) return cache.layout;
  updateAngles(cache, input);
  const request: RingLayoutRequest = {
    deployment,
    nodes,
    angles: cache.angles,
    width,
    height,
    spaces: labelSpacesFor(input, type, measure),
    letters: type.least,
    notable: notableNodes(input),
  };
  if (cache.stageKey !== stageKey || !cache.sizing) {
    cache.stageKey = stageKey;
    cache.sizing = chooseRingSizing(request);
    cache.layout = null;
  }
  const roleCodes = nodes.map((node) =>
    hasSlots(node) ? 2 : node.role !== 'master' ? 0 : node.process === 'dead' ? 1 : 3,
  );
  const radius = Math.min(largestRing, cache.sizing.geometry.ring);
  const layoutKey = `${roleCodes.join('')} ${request.notable.join()} ${radius} ${[...nonMemberNames(nodes, deployment)].join()}`;
  if (layoutKey !== cache.layoutKey) cache.layout = null;
  cache.layoutKey = layoutKey;
  cache.input = input;
  return (cache.layout ??= computeRingLayout(request, cache.sizing, radius));
}
