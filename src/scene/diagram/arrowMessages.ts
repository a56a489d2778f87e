// Chooses the messages that are drawn as labelled arrows, such as votes and failure reports. Pure.
// Boundary: names only; signs/messageArrows.ts finds their positions.
import { MAX_NODES_WITH_MESSAGES } from '../../engine/config.ts';
import { createCutTest, networkPartitionOf } from '../../story/state/cuts.ts';
import { isSuccessfulPublish } from './requestRays.ts';
import type { FlightRecord } from './flights.ts';
import type { ArrowKind, Exchange, NodeView, StageInput, StageTexts } from './input.ts';
import { displayName } from './abbreviations.ts';
import { votesOf } from './status.ts';

export interface ArrowMessage {
  readonly kind: ArrowKind;
  readonly from: string;
  readonly to: string;
  readonly about: string | null;
  /** Whether this is a vote, or a request for one, that a fault keeps from being counted. */
  readonly isBlocked?: boolean;
  /** Whether the sender has had no answer for so long that it suspects the node. */
  readonly isSuspicion?: boolean;
}

export function arrowWordings(
  { kind, from, about, isBlocked, isSuspicion }: ArrowMessage,
  texts: StageTexts,
): readonly string[] {
  if (isBlocked) return texts.missingVote;
  if (isSuspicion) return texts.suspicion;
  // This arrow begins at the group, so its words name the sender.
  return [
    ...(kind === 'promoted' ? [texts.flow.promoted(from)] : []),
    ...texts.says(kind, about && displayName(about)),
  ];
}

/**
 * The number of message arrows above which some are dropped: first the failure reports, and then the "no
 * answer" arrows. The suspected node's label still gives the number of both kinds.
 */
const MAX_MESSAGE_ARROWS = 6;

function limitArrows(all: readonly ArrowMessage[]): readonly ArrowMessage[] {
  const fewer = all.length > MAX_MESSAGE_ARROWS ? all.filter(({ kind }) => kind !== 'report') : all;
  return fewer.length > MAX_MESSAGE_ARROWS + 2 ? fewer.filter(({ kind }) => kind !== 'noAnswer') : fewer;
}

/** A forecast promises nothing while a command or a shell script is still to act, so the replicas are looked at too. */
const mayBeReplaced = (master: NodeView, nodes: readonly NodeView[]): boolean =>
  master.role !== 'sentinel' &&
  master.forecast?.outcome !== 'none' &&
  nodes.some((node) => node.role === 'replica' && node.master === master.name && node.process === 'up');

/** Whether a vote has elected a leader that has no replica to promote, so that no next step would replace it. */
function isSpentVote({ kind, to }: ArrowMessage, nodes: readonly NodeView[]): boolean {
  const leader = nodes.find(({ name }) => name === to);
  if (kind !== 'vote' || leader?.role !== 'sentinel' || votesOf(leader)) return false;
  return nodes.some((node) => node.name === leader.follows && !mayBeReplaced(node, nodes));
}

/**
 * Whether a "no answer" or failure report arrow is out of date, because the cut has healed or a replica was
 * promoted. Pings stay pending until the connections are open again, but that does not indicate a failure. A
 * report is also out of date once a cut blocks its way. Both are once the node is marked as failed and no
 * replica will take over, since no next step would ever replace them.
 */
function isLeftOver(
  { kind, from, to, about }: ArrowMessage,
  { nodes, cuts }: Pick<StageInput, 'nodes' | 'cuts'>,
): boolean {
  if (kind !== 'noAnswer' && kind !== 'report') return false;
  const sender = nodes.find(({ name }) => name === from);
  const suspect = nodes.find(({ name }) => name === (about ?? to));
  if (suspect?.state === 'failed' && !mayBeReplaced(suspect, nodes)) return true;
  const isCut = createCutTest(cuts);
  if (kind === 'report' && isCut(from, to)) return true;
  if (!sender || suspect?.process !== 'up' || isCut(from, suspect.name) || isCut(suspect.name, from))
    return false;
  return !suspect.suspectedBy.includes(from) || sender.suspectedBy.length > 0;
}

/** Whether a "no answer" is a master's suspicion of a node that has not failed yet. A sentinel's label says that itself. */
function isMastersSuspicion({ kind, from, to }: ArrowMessage, nodes: readonly NodeView[]): boolean {
  if (kind !== 'noAnswer' || nodes.find(({ name }) => name === from)?.role !== 'master') return false;
  const suspect = nodes.find(({ name }) => name === to);
  return suspect?.state === 'suspected' && suspect.suspectedBy.includes(from);
}

/**
 * Returns a test for whether a vote request cannot reach its receiver, or a vote was cut off before it was
 * counted.
 */
function createBlockedVoteTest(
  sent: readonly ArrowMessage[],
  { nodes, cuts }: Pick<StageInput, 'nodes' | 'cuts'>,
) {
  const isCut = createCutTest(cuts);
  return ({ kind, from, to }: ArrowMessage): boolean => {
    const receiver = nodes.find(({ name }) => name === to);
    if (kind === 'voteRequest') return receiver?.process !== 'up' || isCut(from, to);
    if (kind !== 'vote' || !receiver || !isCut(from, to)) return false;
    const ownVote = receiver.role === 'sentinel' ? 1 : 0;
    return (
      (votesOf(receiver)?.have ?? Infinity) <
      ownVote + sent.filter((each) => each.kind === kind && each.to === to).length
    );
  };
}

/**
 * Returns the arrows of a person's PUBLISH: from the server that got it to the other servers that delivered
 * it to a subscriber.
 */
export function publishArrowsIn(
  { clientDetails = [], nodes, deployment }: StageInput,
  exchange: Exchange | null,
): ArrowMessage[] {
  const from = exchange?.hops.at(-1)?.to;
  if (!from || !isSuccessfulPublish(exchange)) return [];
  return nodes
    .filter((node) =>
      deployment === 'cluster' ? node.name !== from : node.role === 'replica' && node.master === from,
    )
    .filter(({ name }) => clientDetails.some(({ delivery }) => delivery?.from === name))
    .map(({ name: to }) => ({ kind: 'publish', from, to, about: null }));
}

/** The kinds of arrows by priority. Earlier ones choose their positions first. */
const arrowPriority: readonly ArrowKind[] = [
  'vote',
  'voteRequest',
  'promote',
  'handover',
  'update',
  'noAnswer',
  'report',
];

/**
 * Returns the messages to draw as arrows, by priority. The messages of a failover stay until its next step. A
 * manual failover's request (`handover`) and an order to step down (`update`) are arrows only while they are
 * in flight. As in the labels, the suspicions that isolated nodes have about the other side are left out.
 */
export function arrowMessagesIn(
  { nodes, cuts, whatIf, hidesConditions }: Pick<StageInput, 'nodes' | 'cuts' | 'whatIf' | 'hidesConditions'>,
  inFlight: readonly Pick<FlightRecord, 'kind' | 'from' | 'to' | 'about'>[],
): ArrowMessage[] {
  if (whatIf || hidesConditions || nodes.length > MAX_NODES_WITH_MESSAGES) return [];
  const sent = nodes.flatMap(({ name: from, sent: sentByNode = [] }) =>
    sentByNode.map(({ kind, to, about = null }): ArrowMessage => ({ kind, from, to, about })),
  );
  const isolated = sent.length > 0 && cuts.length > 0 ? networkPartitionOf(cuts, nodes).walled : null;
  const messages = sent
    .filter((message) => !isLeftOver(message, { nodes, cuts }) && !isSpentVote(message, nodes))
    .filter(
      ({ kind, from, to, about }) =>
        kind.startsWith('vote') || !isolated?.has(from) || isolated.has(about ?? to),
    );
  for (const { kind, from, to, about } of inFlight)
    if ((kind === 'update' || kind === 'handover') && messages.every((other) => other.to !== to))
      messages.push({ kind, from, to, about });
  if (messages.length === 0) return [];
  const isBlocked = createBlockedVoteTest(sent, { nodes, cuts });
  return limitArrows(messages)
    .map((message) => (isBlocked(message) ? { ...message, isBlocked: true } : message))
    .map((message) => (isMastersSuspicion(message, nodes) ? { ...message, isSuspicion: true } : message))
    .toSorted((a, b) => arrowPriority.indexOf(a.kind) - arrowPriority.indexOf(b.kind));
}
