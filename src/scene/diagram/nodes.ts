// Computes the shape of each node: its look, suspicion arcs and votes, and the alternative texts for its
// label.
// Boundary: pure; reads the survey's view of each node, and takes all text from StageTexts.
import { versionName } from '../../engine/versions/index.ts';
import { conditionOf, isPromoted, isServer, shardOf } from '../../story/state/servers.ts';
import { abbreviateNames, displayName, isLongName, radiusForMark } from './abbreviations.ts';
import { arrowMessagesIn } from './arrowMessages.ts';
import { isAlwaysLabelled, isBystander } from './bystanders.ts';
import { describeNodeData } from './dataTexts.ts';
import type { FontSizes } from './fontSizes.ts';
import type { Box } from './geometry.ts';
import { bandHue } from './hues.ts';
import type {
  NodeView,
  Range,
  SentinelView,
  ServerView,
  StageInput,
  StageKey,
  Status,
  WatchStatus,
} from './input.ts';
import { keyCountOf } from './keyCounts.ts';
import type { KeyCount } from './keyCounts.ts';
import { MIN_NODES_FOR_DOTS, isCrowdedStage } from './layout.ts';
import type { Layout, NodePosition } from './layout.ts';
import { metricsOf, usageOf } from './metrics.ts';
import { failingRequestsAt } from './requests.ts';
import { hasLostAsMaster, isPromotedByHand, masterStanding, migrationRoleText } from './roleLabels.ts';
import type { NodeShape } from './shapes.ts';
import { describeNodeSigns } from './spokenSigns.ts';
import {
  copiesAnotherThanMaster,
  countdownOf,
  isFailoverCandidate,
  isUsualStatus,
  nodeLookOf,
  sentinelStatusOf,
  serverStatusOf,
  standingOf,
  suspicionCountOf,
  votesOf,
} from './status.ts';
import type { StatusContext } from './status.ts';
import { rolesWithVersion } from './versionLabels.ts';

export const rangesText = (ranges: readonly Range[]) =>
  ranges.map(([first, last]) => (first === last ? `${first}` : `${first}-${last}`)).join(' ');

interface NodesRequest {
  readonly input: StageInput;
  readonly layout: Layout;
  readonly type: FontSizes;
}

interface MarkedNodesRequest extends NodesRequest {
  /** The abbreviation that is written inside each node, by the node's name. */
  readonly marks: ReadonlyMap<string, string>;
}

/** The texts from which a node's label is built. */
interface LabelText {
  readonly status: Status | WatchStatus;
  /** The alternative texts for the node's role, the longest first. */
  readonly role: readonly string[];
  /** The alternative texts for the node's state, the longest first. */
  readonly state: readonly string[];
  /** Whether the role already says the most important thing: the node is dead, or a candidate. */
  readonly isToldByRole?: boolean;
  /** Whether the longest role names the server that a replica copies, since that is not the master. */
  readonly namesMaster?: boolean;
  readonly keys?: KeyCount | null;
  /** The text for the rank or epoch that decides between this node and a rival. Absent if it has no rival. */
  readonly rivalry?: string | undefined;
  /** The alternative texts below a long name while all is well. The default is the shortest role. */
  readonly brief?: readonly string[];
}

/**
 * Returns the alternatives for a label's first line, the longest first. They include the name if it does not
 * fit inside the node.
 */
function titlesOf(
  position: NodePosition,
  roles: readonly string[],
  request: MarkedNodesRequest,
): readonly string[] {
  const { name } = position;
  if (isLongName(name)) return [displayName(name)];
  return captionOf(position, request) ? roles : [...roles.map((role) => `${name} · ${role}`), name];
}

/** The minimum radius of an important node, so that it stays visible in a large cluster, px. */
const MIN_NOTABLE_RADIUS_PX = 8;

/** A node may grow by up to this factor to hold its name. */
const MAX_GROWTH_FOR_CAPTION = 1.15;

/**
 * Returns the caption inside a node, or '' if the node is too small. Such a node has its name in its label.
 */
function captionOf({ name, r }: NodePosition, { marks, type }: MarkedNodesRequest): string {
  const mark = marks.get(name) ?? '';
  return r * MAX_GROWTH_FOR_CAPTION >= radiusForMark(mark, type.least) ? mark : '';
}

/** The fields of a node's shape that are computed differently for servers and sentinels. */
type RoleSpecificFields = Pick<
  NodeShape,
  'look' | 'slots' | 'claims' | 'watch' | 'doubt' | 'spoken' | 'crowned'
>;

/** Returns a server's own fields of the shape, and a function that builds the texts of its label. */
function describeServer(
  node: ServerView,
  context: StatusContext,
  { input, layout }: NodesRequest,
): [RoleSpecificFields, () => LabelText] {
  const { texts, deployment } = input;
  const isCluster = deployment === 'cluster';
  const doubt = suspicionCountOf(node, context);
  const metrics = metricsOf(node, input.metrics);
  const standing = standingOf(node, context);
  const look =
    standing === 'left'
      ? standing
      : nodeLookOf(node, context.outsiders.has(node.name) ? 'outside' : node.role);
  const fields: RoleSpecificFields = {
    look,
    slots: isCluster ? rangesText(node.slots) : '',
    claims: isCluster && node.claims ? rangesText(node.claims) : null,
    watch: null,
    doubt: node.state === 'failed' ? null : doubt,
    spoken: texts.serverName(
      { ...node, cutOff: context.walled.has(node.name) },
      serverStatusOf(node, metrics, null, context),
    ),
    crowned:
      look === 'master' &&
      (node.slots.length > 0 || (node.relations.replaced && Boolean(node.claims?.length))) &&
      layout.detail === 'labels',
  };
  const labelText = (): LabelText => {
    const actualStatus = serverStatusOf(node, metrics, doubt, context);
    // While a student looks for the fault, the only master whose label names no slots would give it away.
    const isMasked = input.hidesConditions && isCluster && fields.crowned;
    const status: Status = isMasked ? { ...actualStatus, kind: 'serves' } : actualStatus;
    const namesMaster = standing === 'replica' && copiesAnotherThanMaster(node, context);
    const shownStanding =
      standing === 'master' ? masterStanding(node, context, input) : namesMaster ? 'replicaOf' : standing;
    const isToldByRole = standing === 'dead' || standing === 'candidate';
    const migrationRole = fields.look === 'master' ? migrationRoleText(node, input) : undefined;
    const wasMaster = shownStanding === 'replica' && hasLostAsMaster(node, input);
    const wasReplica = shownStanding === 'promoted' && isUsualStatus(status) && isPromotedByHand(node, input);
    const role = wasMaster
      ? [...texts.wasMaster]
      : [node, { ...node, master: null }].map((each) => migrationRole ?? texts.role(each, shownStanding));
    const rivalry = context.rivalries.get(node.name);
    if (rivalry?.by === 'epoch') role.push(texts.role({ ...node, zone: null }, 'master'));
    // On a new master, "0 keys" would read as a loss.
    const omitsZero = look === 'outside' || (shownStanding === 'promoted' && !isCluster);
    return {
      status,
      rivalry: rivalry && texts[rivalry.by](rivalry.value),
      role: [...new Set(role)],
      isToldByRole,
      ...(namesMaster && { namesMaster, brief: [...new Set(role)] }),
      state: wasReplica ? texts.wasReplica : texts.state(node, status),
      keys: wasMaster || wasReplica || (omitsZero && node.keys === 0) ? null : keyCountOf(node, input),
    };
  };
  return [fields, labelText];
}

function describeSentinel(
  node: SentinelView,
  context: StatusContext,
  { input: { texts } }: NodesRequest,
): [RoleSpecificFields, () => LabelText] {
  const { verdicts, failover, follows } = node;
  const status = sentinelStatusOf(node, context);
  const fields: RoleSpecificFields = {
    look: nodeLookOf(node, failover ? 'leader' : 'watcher'),
    slots: '',
    claims: null,
    watch: {
      verdicts: verdicts.map(({ about, odown }) => `${about}:${odown ? 'odown' : 'sdown'}`).join(' '),
      follows,
    },
    doubt: null,
    spoken: texts.sentinel?.name({ ...node, cutOff: context.walled.has(node.name) }, status) ?? '',
    crowned: false,
  };
  const labelText = (): LabelText => ({
    status,
    role: [texts.sentinel?.role(node) ?? ''],
    state: texts.sentinel?.state(node, status) ?? [],
  });
  return [fields, labelText];
}

/**
 * Adds the node's version to its label, for a world of mixed versions. A label of one line then drops the
 * number of keys, for lack of room.
 */
function withVersion(text: LabelText, node: NodeView, { labels, height }: Layout): LabelText {
  const { brief = text.role.slice(-1) } = text;
  const roles = rolesWithVersion(brief, node, height);
  const isOneLine = labels.get(node.name)?.lines === 1;
  return {
    ...text,
    role: [...roles, ...text.role],
    brief: [...roles, ...brief],
    ...(isOneLine && { keys: null }),
  };
}

/** Completes a node's label and its accessible name with what keeps it from taking over, and with its version. */
function completeTexts(
  node: NodeView,
  [fields, labelText]: [RoleSpecificFields, () => LabelText],
  { shortages, isMixed }: StatusContext,
  { input, layout }: NodesRequest,
): { text: LabelText; spoken: string } {
  const plain = labelText();
  const shortage = shortages.get(node.name);
  const unfit = input.subject?.unfit?.node === node.name ? input.subject.unfit.why : undefined;
  const state = shortage ? input.texts.voteShortage(shortage, node.role) : unfit && input.texts.unfit(unfit);
  const text = state ? { ...plain, state, status: { ...plain.status, shortage, unfit } } : plain;
  const spoken = [fields.spoken, state?.[0], isMixed && versionName(node.version)];
  return {
    text: isMixed ? withVersion(text, node, layout) : text,
    spoken: spoken.filter(Boolean).join(', '),
  };
}

/** Returns -1 if a node's ballots go above it, because its label or the stage's edge is below. Otherwise 1. */
function ballotSideOf(
  name: string,
  position: NodePosition,
  { layout }: MarkedNodesRequest,
): NodeShape['ballots'] {
  const label = layout.labels.get(name);
  const isBlockedBelow =
    label?.beside === false ? label.y > position.y : position.y + 2.1 * position.r > layout.height;
  return isBlockedBelow ? -1 : 1;
}

const sendsArrow = ({ name, sent }: NodeView, input: StageInput): boolean =>
  sent !== undefined && arrowMessagesIn(input, []).some(({ from }) => from === name);

function nodeWithTexts(
  node: NodeView,
  position: NodePosition,
  context: StatusContext,
  request: MarkedNodesRequest,
): NodeWithTexts {
  const { input, layout } = request;
  const { name, role, process, state, needed, suspectedBy } = node;
  const cutOff = context.walled.has(name);
  const [fields, labelText] = isServer(node)
    ? describeServer(node, context, request)
    : describeSentinel(node, context, request);
  const shard = shardOf(node);
  const lost = input.whatIf?.names.includes(name) ?? false;
  const seats = context.shortages.get(name);
  const elected = isCrowdedStage(layout) ? undefined : input.subject?.elected?.[name];
  const { text, spoken } = completeTexts(node, [fields, labelText], context, request);
  const caption = captionOf(position, request);
  const minRadius =
    layout.labels.has(name) || layout.detail === 'bands' || isAlwaysLabelled(name, input)
      ? MIN_NOTABLE_RADIUS_PX
      : 0;
  const shape: NodeShape = {
    ...fields,
    spoken: lost ? `${spoken}, ${input.whatIf?.title} ${input.whatIf?.line}` : spoken,
    described: input.playing
      ? ''
      : [describeNodeData(node, input) || [], describeNodeSigns(node, input)].flat().join(', '),
    lost,
    name,
    role,
    process,
    state,
    needed,
    x: position.x,
    y: position.y,
    r: Math.max(position.r, caption ? radiusForMark(caption, request.type.least) : minRadius),
    shard: layout.detail === 'bands' ? bandHue(shard) : shard,
    suspectedBy: suspectedBy.length,
    votes: elected && !seats ? { have: elected, need: elected } : votesOf(node),
    ...(seats && { seats }),
    failing: failingRequestsAt(node, input),
    timer: countdownOf(node, context),
    ...(isServer(node) && { usage: usageOf(node, input.metrics) }),
    condition: input.hidesConditions ? null : conditionOf(node),
    ballots: ballotSideOf(name, position, request),
    cutOff,
    isPromoted: layout.detail !== 'bands' && isPromoted(node, input.nodes),
    selected: input.selection === name,
    highlighted: input.highlight.includes(name) || text.status.unfit !== undefined,
    ...(input.only?.includes(name) === false && { isDimmed: true }),
    disputed: input.disputed.includes(name),
    recedes: isUsualStatus(text.status) && isBystander(name, input) && !sendsArrow(node, input),
    caption,
    label: null,
  };
  const { role: roles, state: states, brief = roles.slice(-1), ...rest } = text;
  return { ...rest, shape, titles: titlesOf(position, roles, request), roles: brief, states };
}

/**
 * Whether a node gets an SVG element when the others are only painted as bands. Important nodes do, and so
 * does the first one, so that the keyboard has a place to begin.
 */
const isNotable = (node: NodeView, { selection, highlight, whatIf, key, subject }: StageInput): boolean =>
  isAlwaysLabelled(node.name, { subject }) ||
  key?.chips.some((chip) => chip.node === node.name) ||
  node.index === 0 ||
  node.state !== 'up' ||
  node.process !== 'up' ||
  isFailoverCandidate(node) ||
  conditionOf(node) !== null ||
  selection === node.name ||
  highlight.includes(node.name) ||
  (whatIf?.names.includes(node.name) ?? false);

/**
 * Returns the shape of each node that gets an SVG element, with the alternative texts from which a view fits
 * its label.
 */
export function nodesWithTexts(request: NodesRequest, context: StatusContext): NodeWithTexts[] {
  const { input, layout } = request;
  const names = input.nodes.length < MIN_NODES_FOR_DOTS ? input.nodes.map(({ name }) => name) : [];
  const marked = { ...request, marks: abbreviateNames(names) };
  return input.nodes.flatMap((node) => {
    const position = layout.positions.get(node.name);
    const isShown = layout.detail !== 'bands' || isNotable(node, input);
    return position && isShown ? [nodeWithTexts(node, position, context, marked)] : [];
  });
}

/** Appends the text of each node's key chip to the node's accessible name. */
export const withSpokenChips = (nodes: readonly NodeShape[], key: StageKey | null | undefined): NodeShape[] =>
  nodes.map((node) => {
    const chip = key?.chips.find((each) => each.node === node.name);
    return chip ? { ...node, spoken: `${node.spoken}, ${chip.spoken}` } : node;
  });

/** A node's shape with the alternative texts for its label. Each list has the longest text first. */
export interface NodeWithTexts extends Pick<
  LabelText,
  'status' | 'keys' | 'rivalry' | 'isToldByRole' | 'namesMaster'
> {
  readonly shape: NodeShape;
  /** The short texts for its role, without its name. */
  readonly roles: readonly string[];
  readonly titles: readonly string[];
  readonly states: readonly string[];
}

/** Returns the box that a node's ballots or seats cover, or none if it has neither. */
export function ballotBoxes({ ballots, x, y, r, ...shape }: NodeShape): Box[] {
  const votes = shape.votes ?? shape.seats;
  if (!votes) return [];
  if (ballots === 0)
    return [
      {
        left: x + r * 1.4,
        right: x + r * 2.2,
        top: y - r * 0.4 * votes.need,
        bottom: y + r * 0.4 * votes.need,
      },
    ];
  const half = Math.min(4, votes.need) * r * 0.45;
  const middle = y + ballots * r * (shape.crowned && ballots < 0 ? 2.07 : 1.67);
  return [{ left: x - half, right: x + half, top: middle - r * 0.35, bottom: middle + r * 0.35 }];
}
