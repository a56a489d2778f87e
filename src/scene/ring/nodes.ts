// Builds the ring's node shapes, each with the label, the value chip and the sign for a loss that fit its room.
// Boundary: pure; layout.ts reserves the rooms, and labelParts.ts has what a label may say.
import { isServer } from '../../story/state/servers.ts';
import { sharedWordingIndex } from '../diagram/chipWordings.ts';
import type { StageInput } from '../diagram/input.ts';
import { isCrowdedStage } from '../diagram/layout.ts';
import type { SceneRequest } from '../diagram/layout.ts';
import { nodesWithTexts } from '../diagram/nodes.ts';
import type { NodeWithTexts } from '../diagram/nodes.ts';
import type { ChipShape, LossShape, NodeLabel, NodeShape } from '../diagram/shapes.ts';
import { statusContextOf } from '../diagram/status.ts';
import { CROWN_TOP, withCrownInSight } from './crowns.ts';
import { chipWidth, fitLabelContent } from './labelContent.ts';
import type { LabelContent, LabelPart } from './labelContent.ts';
import { labelPartsIn, votersIn } from './labelParts.ts';
import type { RingLayout } from './shapes.ts';

type RingNodesRequest = Omit<SceneRequest<RingLayout>, 'exchange' | 'quiet'>;

/** The stage width (px) below which labels count no keys, as on half of a phone's screen. */
const TINY_STAGE_WIDTH_PX = 220;

function chipShapes({ chip: placed }: LabelContent, name: string, { key }: StageInput): ChipShape[] {
  const chip = key?.chips.find(({ node }) => node === name);
  if (!chip || !placed) return [];
  const { differs, isEmpty } = chip;
  const isSource = name === key?.master;
  return [
    { node: name, ...placed, differs, isEmpty, isSource, ...(isSource && !isEmpty && { key: key.name }) },
  ];
}

/** Whether a label would only say that its node is one more replica, in a world that is full of them. */
const isRepetitive = (
  { shape }: NodeWithTexts,
  parts: readonly LabelPart[],
  { input: { subject }, layout }: RingNodesRequest,
) =>
  isCrowdedStage(layout) &&
  parts.length === 1 &&
  shape.look === 'replica' &&
  shape.caption === shape.name &&
  !shape.selected &&
  !subject?.nodes.includes(shape.name);

/**
 * Leaves out what a small stage does better without: the count of keys on a tiny one, and on an upright ring
 * the name of a replica's master, which would fit only some of the labels.
 */
function withoutSurplusTexts(node: NodeWithTexts, { input, layout }: RingNodesRequest): NodeWithTexts {
  if (layout.width < TINY_STAGE_WIDTH_PX) return { ...node, keys: null };
  if (!layout.isUpright || node.namesMaster) return node;
  const master = input.nodes.filter(isServer).find(({ name }) => name === node.shape.name)?.master;
  const titles = node.titles.filter((title) => !master || !title.includes(master));
  return titles.length > 0 ? { ...node, titles } : node;
}

/** Whether a label stands right above the crown of another node, and so could pass for that node's. */
const isAboveCrown = ({ kept }: NodeLabel, crowned: readonly NodeShape[], line: number): boolean =>
  crowned.some(({ x, y, r }) => {
    const gap = y - r * CROWN_TOP - (kept?.bottom ?? -Infinity);
    return kept && kept.left < x + r && kept.right > x - r && gap > -r && gap < 3 * line;
  });

/** Puts a node's name before its role, or in its place. */
const withName = (node: NodeWithTexts): NodeWithTexts => ({
  ...node,
  titles: [...node.titles.map((title) => `${node.shape.name}: ${title}`), node.shape.name],
});

/** The distance from the middle of a node to the far edge of ballots beside it, in radii. */
const BALLOTS_REACH = 2.3;

/**
 * Whether a node of an upright ring has its ballots at its right, to leave the side that faces the ring to the
 * votes. Above the ring, only the outer node has no neighbour there.
 */
function hasBallotsBeside({ x, y, r }: NodeShape, { isUpright, geometry, width }: RingLayout): boolean {
  const isFree = y > geometry.y || x > geometry.x + 0.75 * geometry.ring;
  return isUpright && isFree && x + BALLOTS_REACH * r < width;
}

/** Returns the ring's node shapes with their labels, the followed key's chips, and the signs for losses. */
export function ringNodes(request: RingNodesRequest) {
  const { input, layout } = request;
  const statusContext = statusContextOf(input, input.deployment);
  const voters = votersIn(input);
  const fitsRoom = (text: string, name: string): boolean =>
    chipWidth(text, request) <= (layout.labels.get(name)?.extent ?? 0);
  const partsOf = labelPartsIn(input, sharedWordingIndex(input.key?.chips ?? [], fitsRoom));
  const chips: ChipShape[] = [];
  const losses: LossShape[] = [];
  const worded = nodesWithTexts(request, statusContext);
  const crowned = worded.flatMap(({ shape }) => (shape.crowned ? shape : []));
  const nodes = worded.map((node): NodeShape => {
    const { name, recedes } = node.shape;
    const room = layout.labels.get(name);
    const parts = room ? partsOf(withoutSurplusTexts(node, request)) : [];
    const isLeftOut = !statusContext.isMixed && isRepetitive(node, parts, request);
    const usual = room && !isLeftOut ? fitLabelContent(parts, room, request) : null;
    const isNameless = node.shape.role === 'master' && !node.shape.crowned && node.shape.caption === name;
    const content =
      room && usual && isNameless && isAboveCrown(usual.label, crowned, request.type.line)
        ? fitLabelContent(partsOf(withName(withoutSurplusTexts(node, request))), room, request)
        : usual;
    if (content) chips.push(...chipShapes(content, name, input));
    if (content?.loss) losses.push(content.loss);
    return {
      ...withCrownInSight(node.shape, layout),
      ...(hasBallotsBeside(node.shape, layout) && { ballots: 0 }),
      recedes: recedes && !voters.includes(name),
      label: content?.label ?? null,
    };
  });
  return { nodes, chips, losses };
}
