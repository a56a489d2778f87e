// Finds the headline situations about sentinels: what they do about their master, or why they cannot act.
// Pure; the engine's outlook has the facts, and i18n the words.
import { isFault } from '../../engine/actions/notes';
import type { SentinelObstacle, SentinelOutlook } from '../../engine/survey/view';
import type { SlotlessSituation } from '../../i18n';
import { isUp, namesOf } from '../state/run';
import type { SentinelView } from '../state/run';
import { absenceReasonOf, isStaleReplicaAbort } from '../state/facts';
import { findStoppedAlike, OLD_MASTER_CAUSES } from './masterGroup';
import type { MasterGroup } from './masterGroup';
import { findOutage } from './situations/outage';

const watchingSentinels = ({ sentinels }: MasterGroup): readonly SentinelView[] =>
  sentinels.filter((one) => isUp(one) && one.follows !== null);

const areAllTilted = (group: MasterGroup): boolean =>
  watchingSentinels(group).length > 0 && watchingSentinels(group).every(({ tilt }) => tilt);

/**
 * Describes the current step of a Sentinel failover, or what prevents it. Null unless enough sentinels get no
 * answer from the master, or one of them is replacing it.
 */
export function findSentinelFailover(group: MasterGroup): SlotlessSituation | null {
  const { master, served, readable } = group;
  const outlook = master.sentinelOutlook;
  if (!outlook) return null;
  const { step, obstacle, delay } = outlook;
  if (outlook.coordinated && step !== 'reconfiguration') return describeCoordinatedFailover(group, outlook);
  if (outlook.leader !== null && step !== 'election' && obstacle?.type !== 'noReplica')
    return describeLeaderStep(group, outlook);
  const node = outlook.master;
  if (node !== master.name || master.role === 'replica')
    return group.sentinels.some(isUp) ? { type: 'misdirected', node, served, readable } : null;
  const isEarly = step === 'unnoticed' || step === 'sdown';
  if (obstacle?.type === 'answers' && (isEarly || step === 'odown')) return null;
  const missingPassword = findMissingAuthPass(group, outlook);
  if (missingPassword) return missingPassword;
  // What keeps a running master from answering its clients says more than the sentinels' suspicion.
  const cause = findOutage(group, (blocker) => blocker.node === node && blocker.cause === master.condition);
  if (cause && cause.cause !== 'noReplicas' && (isEarly || obstacle)) return cause;
  const permanentObstacle =
    obstacle?.type === 'tooFew' || !isEarly ? describeIrreplaceableMaster(group, obstacle, true) : null;
  if (permanentObstacle) return findIgnoredMaster(group) ?? permanentObstacle;
  const waits = step === 'sdown' ? delay !== null : delay?.why === 'tilt' && !areAllTilted(group);
  if (isEarly && !waits) return describeUnansweredMaster(group, outlook);
  if (delay) return { type: 'delayed', node, wanted: true, tilt: delay.why === 'tilt', until: delay.until };
  const odownSentinels = watchingSentinels(group).filter(({ verdicts }) =>
    verdicts.some((one) => one.about === node && one.odown),
  );
  const single = odownSentinels.find(({ name }) => name === outlook.leader) ?? odownSentinels[0];
  const alone = single && odownSentinels.every(({ quorum }) => quorum === 1) ? single.name : null;
  const { leader: sentinel, have, need, certain } = outlook;
  return sentinel === null
    ? { type: 'odown', node, alone, soon: certain }
    : { type: 'leader', node, alone, sentinel, have, need, agreed: odownSentinels.length > 0 };
}

/**
 * Finds sentinels that all lack the master's password. They then know no replica and no other sentinel, but
 * that is only a consequence.
 */
function findMissingAuthPass(
  group: MasterGroup,
  { obstacle, missedBy }: SentinelOutlook,
): SlotlessSituation | null {
  const { master, served, atRisk } = group;
  const all = watchingSentinels(group);
  const lacksPassword = ({ name, relations, knownReplicas }: SentinelView): boolean =>
    relations.lacksAuthPass && knownReplicas === 0 && missedBy.includes(name);
  return obstacle && isUp(master) && served && atRisk === 0 && all.length > 0 && all.every(lacksPassword)
    ? { type: 'noPassword', node: master.name, by: namesOf(all) }
    : null;
}

/** Finds a server that acts as a master while clients still turn to the stopped one. */
function findIgnoredMaster({ nodes, master, ring, readable }: MasterGroup): SlotlessSituation | null {
  const rival = nodes.find((node) => isUp(node) && node.claims !== null);
  return rival && !isUp(master) && ring[0]?.blocker?.node === master.name
    ? { type: 'ignored', node: rival.name, master: master.name, readable }
    : null;
}

function describeLeaderStep(
  group: MasterGroup,
  { leader, step, replica, forced, obstacle }: SentinelOutlook,
): SlotlessSituation {
  // These steps can take minutes, and must not hide an outage that the failover does not explain.
  const isLong = step === 'reconfiguration' || (forced && obstacle !== null);
  const outage =
    isLong && findOutage(group, ({ node, cause }) => node === replica || !OLD_MASTER_CAUSES.has(cause));
  if (outage) return outage;
  const shown = step === 'promotion' || step === 'reconfiguration' ? step : 'selection';
  return {
    type: 'leads',
    sentinel: leader ?? '',
    step: obstacle ? 'stuck' : shown,
    replica: replica ?? '',
    forced,
    atRisk: group.atRisk,
  };
}

/**
 * Describes a coordinated failover. Its write pause and change of roles are expected; any other outage is
 * shown instead.
 */
function describeCoordinatedFailover(
  group: MasterGroup,
  { leader, step, replica, have, need }: SentinelOutlook,
): SlotlessSituation {
  const ballot = step === 'election' && have < need ? { have, need } : null;
  return (
    findOutage(group, ({ cause }) => cause !== 'readOnly' && cause !== 'paused') ?? {
      type: 'coordinated',
      sentinel: leader ?? '',
      replica,
      ballot,
    }
  );
}

function describeUnansweredMaster(
  group: MasterGroup,
  { step, missedBy, timeout, have, need }: SentinelOutlook,
): SlotlessSituation {
  const { master, cuts, notes, atRisk } = group;
  const node = master.name;
  const by = missedBy.length < watchingSentinels(group).length ? missedBy : null;
  if (step === 'sdown') return { type: 'sdown', node, by, have, need, atRisk };
  const cutFromMaster = cuts.flatMap(({ from, to }) =>
    from.includes(node) ? to : to.includes(node) ? from : [],
  );
  const isAway = !isUp(master) || (by === null && missedBy.every((name) => cutFromMaster.includes(name)));
  return {
    type: 'unnoticed',
    node,
    by,
    away: isAway ? absenceReasonOf(master, notes) : null,
    timeout: master.relations.scripted ? null : timeout,
    tilt: areAllTilted(group),
    atRisk,
  };
}

/**
 * Q7. Whether every sentinel was told to fail over and found no fit replica. More sentinels would not help
 * then.
 */
function haveManualFailoversFailed(group: MasterGroup): boolean {
  const { notes, master, replicas } = group;
  const since = notes.slice(notes.findLastIndex(isFault) + 1).filter(isStaleReplicaAbort);
  const all = watchingSentinels(group);
  return (
    !isUp(master) &&
    all.length > 0 &&
    replicas.some((one) => one.master === master.name) &&
    all.every(({ name }) => since.some(({ process }) => process === name))
  );
}

/**
 * Describes why the master cannot be replaced: too few sentinels, or no fit replica. `wanted` says whether a
 * failover is needed now.
 */
function describeIrreplaceableMaster(
  group: MasterGroup,
  obstacle: SentinelObstacle | null,
  wanted: boolean,
): SlotlessSituation | null {
  const { master, served, readable, notes } = group;
  const reset = watchingSentinels(group).some(
    ({ name, knownReplicas, knownSentinels }) =>
      (obstacle?.type === 'noReplica' ? knownReplicas : knownSentinels) === 0 &&
      notes.some(({ type, process }) => type === '+reset-master' && process === name),
  );
  const about = { node: master.name, wanted, served, readable, reset };
  if (obstacle?.type === 'noReplica') return { type: 'noReplica', ...about, unsuitable: obstacle.why };
  if (obstacle?.type !== 'tooFew') return null;
  if (obstacle.isTooLate || (obstacle.why === 'stopped' && haveManualFailoversFailed(group)))
    return { type: 'noReplica', ...about, reset: false, unsuitable: 'stale' };
  return { type: 'tooFew', ...about, shortage: obstacle.why, have: obstacle.have, need: obstacle.need };
}

/** Finds a master that some sentinels cannot reach or have marked down, but too few for a failover. */
export function findSuspicionBelowQuorum(group: MasterGroup): SlotlessSituation | null {
  const { name: node, sentinelOutlook: outlook, suspectedBy } = group.master;
  if (outlook?.obstacle?.type !== 'answers' || suspectedBy.length === 0) return null;
  const by = outlook.missedBy;
  if (by.length === 0 || outlook.step !== 'sdown') return { type: 'doubted', node, by: suspectedBy };
  const { need } = outlook.obstacle;
  return {
    type: 'noQuorum',
    node,
    by,
    answered: watchingSentinels(group).length - by.length,
    need,
    differs: watchingSentinels(group).some(({ quorum }) => quorum < need),
  };
}

export function findStoppedOrTiltedSentinel(group: MasterGroup): SlotlessSituation | null {
  const { sentinels, master, notes } = group;
  const readiness = master.prospects?.readiness;
  const gone = findStoppedAlike(sentinels, notes);
  if (gone && readiness) {
    const { need, obstacle, delay, certain } = readiness;
    const have = watchingSentinels(group).length;
    const enough = have < need ? false : obstacle || delay || !certain ? null : true;
    return { type: 'sentinelAway', nodes: namesOf(gone.nodes), away: gone.away, have, need, enough };
  }
  const tilted = sentinels.find((node) => isUp(node) && node.tilt);
  return tilted ? { type: 'tilt', sentinel: tilted.name } : null;
}

/** Finds a healthy master that could not be replaced if it failed. */
export function findUnprotectedMaster(group: MasterGroup): SlotlessSituation | null {
  const { name: node, prospects } = group.master;
  if (group.sentinels.length === 0) return null;
  return prospects?.readiness
    ? describeIrreplaceableMaster(group, prospects.readiness.obstacle, false)
    : { type: 'unwatched', node };
}

/** Finds cuts that leave too few sentinels for a failover. That says more than the cuts themselves. */
export function findPartitionedSentinels(group: MasterGroup): SlotlessSituation | null {
  const isShort = group.master.prospects?.readiness?.obstacle?.type === 'tooFew';
  return isShort && group.cuts.length > 0 && group.atRisk === 0 ? findUnprotectedMaster(group) : null;
}

export function describeWatchedMaster(group: MasterGroup): SlotlessSituation | null {
  const { name: node, prospects } = group.master;
  if (!prospects?.readiness) return null;
  const { delay, need, certain } = prospects.readiness;
  if (delay) return { type: 'delayed', node, wanted: false, tilt: delay.why === 'tilt', until: delay.until };
  return {
    type: 'watched',
    node,
    sentinels: watchingSentinels(group).filter(({ follows }) => follows === node).length,
    need,
    ready: certain,
  };
}
