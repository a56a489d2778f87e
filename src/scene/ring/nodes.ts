// Builds the ring's node shapes with their labels: decides which nodes get a label, and in which order they
// claim room.
// Boundary: pure; wordings.ts has what a label may say, and labelPlacement.ts finds its place.
import { MAX_NODES_WITH_MESSAGES } from '../../engine/config';
import { ALWAYS_LABELLED_COUNT } from '../diagram/bystanders';
import { labelLineBoxes } from '../diagram/textBounds';
import type { Box } from '../diagram/geometry';
import { isLongName, displayName } from '../diagram/abbreviations';
import { ballotBoxes, nodesWithTexts } from '../diagram/nodes';
import type { NodeWithTexts } from '../diagram/nodes';
import { isServer } from '../../story/state/servers';
import type { ChipShape, LabelLine, NodeLabel, NodeShape } from '../diagram/shapes';
import type { StageInput } from '../diagram/input';
import { isUsualStatus, statusContextOf, statusToneOf, votesOf } from '../diagram/status';
import type { Typography } from '../diagram/fontSizes';
import type { SceneRequest } from '../stage/view';
import { labelDetailsIn, withDetails } from './labelDetails';
import type { LabelDetails } from './labelDetails';
import { viewSwitchBoxes } from '../diagram/controlCorners';
import { placeRingLabels } from './labelPlacement';
import type { LabelClaim, PlacedRingLabel } from './labelPlacement';
import type { RingLayout } from './shapes';
import { isBarePort, ringLabelWordings } from './wordings';
import type { RingLabelWording } from './wordings';
import { withCrownInSight } from './crowns';

type RingNodesRequest = Omit<SceneRequest<RingLayout>, 'exchange' | 'quiet'>;

/**
 * The largest number of nodes for which a label may say only the role. With more, the same role would fill
 * the stage.
 */
const MAX_NODES_WITH_ROLE = 8;
/** The stage width (px) below which labels are cut to the minimum, as on half of a phone's screen. */
const TINY_STAGE_WIDTH_PX = 220;
/** The stage height (px) below which routine labels are left out, to keep room for the suggested action. */
const LOW_STAGE_HEIGHT_PX = 160;

/**
 * Returns the masters that have voted for a replica whose election is still open. The list is empty in a
 * small world, where arrows show the votes.
 */
const votersIn = ({ nodes }: StageInput): readonly string[] =>
  nodes.length <= MAX_NODES_WITH_MESSAGES
    ? []
    : nodes.filter(isServer).flatMap((node) => (votesOf(node) && node.election?.voters) ?? []);

/**
 * Makes a sentinel's label name the master that it watches, since the ring has no room for a line between
 * them.
 */
function withWatchedMaster(node: NodeWithTexts, { texts }: StageInput): NodeWithTexts {
  const master = node.status.kind === 'watches' && node.shape.watch?.follows;
  return master ? { ...node, states: [texts.flow.watches(displayName(master))] } : node;
}

/**
 * The reasons why a node gets a label, most important first. The headline's subject comes before all of them.
 */
const labelReasons = [
  'masterInTrouble',
  'trouble',
  'vote',
  'details',
  'name',
  'sentinel',
  'master',
  'state',
  'role',
] as const;
type LabelReason = (typeof labelReasons)[number];

function labelReasonOf(
  node: NodeWithTexts,
  voters: readonly string[],
  details: readonly LabelDetails[],
): LabelReason {
  const { shape, status, states } = node;
  if (statusToneOf(status) !== 'quiet' && states.length > 0)
    return shape.look === 'master' ? 'masterInTrouble' : 'trouble';
  if (voters.includes(shape.name)) return 'vote';
  if (details.length > 0) return 'details';
  if (isBarePort(node)) return 'name';
  if (shape.role !== 'replica') return shape.role;
  return isUsualStatus(status) && !isLongName(shape.name) ? 'role' : 'state';
}

const chipSize = (text: string | undefined, { type, measure }: Typography) =>
  text === undefined
    ? { width: 0, height: 0 }
    : { width: measure(text, 'mono', type.mono) + type.mono * 1.1, height: type.mono * 1.7 + 2 };

/**
 * Measures a wording of a label. It assumes the widest digits and a larger key count, so that nothing moves
 * as numbers change.
 */
function sizeOf(
  wording: RingLabelWording,
  { keys }: NodeWithTexts,
  letters: Typography,
): LabelClaim['sizes'][number] {
  const widest = (text = ''): string =>
    (keys ? text.replace(keys.text, keys.widest) : text).replaceAll(/\d/g, '0');
  const lines = wording.lines.map(({ text, tone, aside }) => ({
    text: widest(text),
    tone,
    aside: widest(aside),
  }));
  const boxes = labelLineBoxes({ ...wording, lines, anchor: 'start', x: 0, y: 0 }, letters);
  const chip = chipSize(wording.chip, letters);
  return {
    width: Math.ceil(Math.max(chip.width, ...boxes.map(({ right }) => right))),
    height: lines.length * letters.type.line + chip.height,
    chipHeight: chip.height,
    isLastResort: wording.isLastResort ?? false,
    isTight: wording.isTight ?? false,
  };
}

/**
 * Marks a wording as incomplete unless it names a whole version, such as Redis 7.0. It is used in a world
 * with several versions.
 */
const markedForVersion = (wording: RingLabelWording): RingLabelWording =>
  wording.lines.some(({ text }) => /[A-Z]\w+ \d+\.\d/.test(text)) ? wording : { ...wording, isTight: true };

function labelClaimOf(
  node: NodeWithTexts,
  reason: LabelReason,
  details: readonly LabelDetails[],
  isMixed: boolean,
  request: RingNodesRequest,
) {
  const { input, layout } = request;
  const { name, x, y, r, recedes, cutOff } = node.shape;
  const subjectIndex = input.subject?.nodes.indexOf(name) ?? -1;
  const isSubject = subjectIndex >= 0 && subjectIndex < ALWAYS_LABELLED_COUNT;
  const hasReservedBox = layout.labels.has(name);
  const isTiny = layout.width < TINY_STAGE_WIDTH_PX;
  const isLeftOut =
    layout.detail !== 'labels' ||
    (layout.height < LOW_STAGE_HEIGHT_PX && (reason === 'role' || reason === 'sentinel')) ||
    (!isMixed && reason === 'role' && (isTiny || layout.seats.size > MAX_NODES_WITH_ROLE)) ||
    (!isMixed && reason === 'master' && isTiny && recedes);
  const hasData = details.some(({ chip, lines }) => chip !== undefined || lines.some(({ pile }) => pile));
  if (isLeftOut && !isSubject && !hasReservedBox && !hasData) return [];
  const baseWordings = ringLabelWordings(isTiny ? { ...node, keys: null } : node, {
    isSubject,
    isBrief: !isSubject && !hasReservedBox && !isMixed && (recedes || isTiny || reason === 'role'),
    vote: reason === 'vote' ? `${name}: ${input.texts.says('vote', null).at(-1)}` : null,
  });
  const wordings = withDetails(baseWordings, details);
  const rank = labelReasons.indexOf(reason);
  const isFramed = cutOff || input.nodes.some(({ zone }) => zone !== null);
  const claim: LabelClaim = {
    name,
    x,
    y,
    r: isFramed ? Math.max(r, layout.geometry.masterRadius) : r * (node.shape.crownTurn ? 1.6 : 1),
    need: isSubject ? 'subject' : rank < labelReasons.indexOf('master') ? 'needed' : 'wanted',
    sizes: wordings.map((wording) => sizeOf(isMixed ? markedForVersion(wording) : wording, node, request)),
  };
  return [{ claim, wordings, rank: isSubject ? subjectIndex - ALWAYS_LABELLED_COUNT : rank }];
}

/**
 * Moves the key count to the start of a right-aligned line, so that the role stays where it is as the count
 * changes.
 */
function withCountFirst(line: LabelLine): LabelLine {
  if (!line.aside?.startsWith(' · ')) return line;
  const aside = `${line.aside.slice(3)} · `;
  return { ...line, aside, text: aside + line.text.slice(0, -aside.length) };
}

function labelAt(
  { anchor, box }: PlacedRingLabel,
  { lines, isWrapped = false }: RingLabelWording,
  isLost: boolean,
  { type }: Typography,
): NodeLabel {
  return {
    anchor,
    x: { start: box.left, middle: (box.left + box.right) / 2, end: box.right }[anchor],
    y: box.top + (lines.length * type.line) / 2,
    kept: box,
    isWrapped,
    lines: (anchor === 'end' ? lines.map(withCountFirst) : lines).map((line, at) =>
      isLost && at === lines.length - 1 ? { ...line, tone: 'failed' } : line,
    ),
  };
}

function chipAt(
  { anchor, box }: PlacedRingLabel,
  { chip: text }: RingLabelWording,
  name: string,
  request: RingNodesRequest,
): ChipShape[] {
  const { key } = request.input;
  const chip = key?.chips.find(({ node }) => node === name);
  if (!chip || text === undefined) return [];
  const { width, height } = chipSize(text, request);
  const left = box.left + (box.right - box.left - width) * { start: 0, middle: 0.5, end: 1 }[anchor];
  const { differs, isEmpty } = chip;
  const place = { left, right: left + width, top: box.bottom - height + 2, bottom: box.bottom };
  const isSource = name === key?.master;
  return [
    {
      node: name,
      text,
      differs,
      isEmpty,
      isSource,
      box: place,
      ...(isSource && !isEmpty && { key: key.name }),
    },
  ];
}

/**
 * Returns the ring's node shapes with their placed labels, and the chips that show the followed key's value.
 * Labels avoid the `taken` boxes.
 */
export function ringNodes(
  request: RingNodesRequest,
  taken: readonly Box[],
): { nodes: NodeShape[]; chips: ChipShape[] } {
  const { input, layout } = request;
  const statusContext = statusContextOf(input, input.deployment);
  const worded = nodesWithTexts(request, statusContext).map((node) =>
    withWatchedMaster({ ...node, shape: withCrownInSight(node.shape, layout) }, input),
  );
  const voters = votersIn(input);
  const detailsOf = labelDetailsIn(input);
  const claims = worded
    .flatMap((node) => {
      const details = detailsOf(node);
      return labelClaimOf(
        node,
        labelReasonOf(node, voters, details),
        details,
        statusContext.isMixed,
        request,
      );
    })
    .toSorted((a, b) => a.rank - b.rank);
  const fixed = [
    ...taken,
    ...worded.flatMap(({ shape }) => ballotBoxes(shape)),
    ...viewSwitchBoxes(input, layout),
  ];
  const places = placeRingLabels({ claims: claims.map(({ claim }) => claim), fixed }, layout);
  const chips: ChipShape[] = [];
  const nodes = worded.map(({ shape }) => {
    const place = places.get(shape.name);
    const wording = place && claims.find(({ claim }) => claim.name === shape.name)?.wordings[place.wording];
    if (wording) chips.push(...chipAt(place, wording, shape.name, request));
    return {
      ...shape,
      recedes: shape.recedes && !voters.includes(shape.name),
      label: wording ? labelAt(place, wording, shape.lost, request) : null,
    };
  });
  return { nodes, chips };
}
