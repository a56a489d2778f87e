// Whether the sentinels will replace their master, how far they are, or why they will not. Source: SPEC Q5 to Q9.
// Boundary: a forecast from outside, for a run in which no person does anything more. It changes nothing.
import { listenerAt } from '../kernel/state.ts';
import type { RunState } from '../kernel/state.ts';
import { currentAddress, promotedOf } from '../sentinel/currentMaster.ts';
import type { FailoverState } from '../sentinel/state.ts';
import { votesFor, votesNeeded } from '../sentinel/tally.ts';
import {
  answerOf,
  lacksPassword,
  newestOf,
  peersOf,
  suitableReplicas,
  toInstant,
  unsuitability,
  watchersIn,
} from '../checkers/sentinelReach.ts';
import type { UnsuitableReplicaReason, Watcher } from '../checkers/sentinelReach.ts';
import { serverAt, serversOf } from '../checkers/world.ts';

export type SentinelStep =
  | 'unnoticed' // no sentinel holds the master down yet
  | 'sdown'
  | 'odown' // a quorum holds it down, and no sentinel stands for election
  | 'election'
  | 'selection' // the leader chooses a replica
  | 'promotion'
  | 'reconfiguration'; // the new master is confirmed, and the other replicas are told

/** Sentinels share an id, have different names for the master, or lack the password of the master or of each other. */
type Misconfiguration = 'sameId' | 'otherName' | 'authPass' | 'sentinelPass';

/** Why the master will not be replaced. */
export type SentinelObstacle =
  /**
   * Too few sentinels find the master unresponsive: only `have` (none, if it is back), and the quorum is
   * `need`.
   */
  | { readonly type: 'answers'; readonly have: number; readonly need: number }
  /**
   * Too few sentinels run and watch the master, can talk to each other, or know each other. `agree`: they
   * still reach the quorum (ODOWN).
   */
  | {
      readonly type: 'tooFew';
      readonly why: 'stopped' | 'split' | 'unknown' | Misconfiguration;
      readonly have: number;
      readonly need: number;
      readonly agree: boolean;
      /**
       * Q8. Set if more sentinels would not help: the replicas are too far behind for those that run, and for
       * any that starts.
       */
      readonly isTooLate?: true;
    }
  | { readonly type: 'noReplica'; readonly why: UnsuitableReplicaReason }
  /** The chosen replica does not answer the leader. This attempt will time out; a later one may succeed. */
  | { readonly type: 'replicaLost' };

export interface SentinelOutlook {
  /**
   * The name of the server that is being replaced, or would be. Null if no server is at the address that the
   * sentinels watch.
   */
  readonly master: string | null;
  readonly step: SentinelStep;
  /** Whether it is a SENTINEL FAILOVER, which needs neither agreement nor votes. */
  readonly forced: boolean;
  /**
   * Q19. Set for a coordinated failover: it needs votes but no agreement, and the master hands over by
   * itself.
   */
  readonly coordinated?: true;
  /**
   * The name of the sentinel that leads the failover, or of the candidate with the most votes. Null without
   * one.
   */
  readonly leader: string | null;
  /** The name of the replica that the leader has chosen, or null. */
  readonly replica: string | null;
  /** How many sentinels consider the master down. From the election on: how many votes `leader` has. */
  readonly have: number;
  /**
   * The lowest quorum among the sentinels that count towards `have`, or soon will. From the election on: the
   * votes needed.
   */
  readonly need: number;
  /**
   * The names of the running sentinels that get no valid answer from the master, or hear that it is a
   * replica, even if they do not know yet.
   */
  readonly missedBy: readonly string[];
  /**
   * The down-after-milliseconds of the sentinels in `missedBy`, in µs. Null if it differs among them, or
   * something else makes them wait.
   */
  readonly timeout: number | null;
  readonly obstacle: SentinelObstacle | null;
  /**
   * A wait before the next attempt, or null. It lasts `until` (µs) twice failover-timeout after the last
   * attempt, or the end of TILT. `isLong`: more than 10 s are left.
   */
  readonly delay: { readonly why: 'retry' | 'tilt'; readonly until: number; readonly isLong: boolean } | null;
  /**
   * Whether the outcome is certain. False if timing decides, as with a busy server, a slow link or a cut that
   * has just healed. Then promise nothing.
   */
  readonly certain: boolean;
}

const steps: Readonly<Record<FailoverState, SentinelStep | null>> = {
  none: null,
  wait_start: 'election',
  select_slave: 'selection',
  send_slaveof_noone: 'promotion',
  wait_promotion: 'promotion',
  reconf_slaves: 'reconfiguration',
  update_config: 'reconfiguration',
};
const order = Object.values(steps);
const stepOf = ({ group: { failover, forced } }: Watcher): SentinelStep | null =>
  forced && failover === 'wait_start' ? 'selection' : steps[failover];
const votesOf = ({ sentinel, group }: Watcher): number => votesFor(sentinel, group, sentinel.myId);
const nameAt = (run: RunState, index: number): string | null => run.processes[index]?.name ?? null;

/**
 * Returns how far the sentinels are with replacing their master, and what is in their way. Null while it
 * answers all running sentinels that watch it, and none of them doubts or replaces it.
 */
export function sentinelOutlook(run: RunState): SentinelOutlook | null {
  const all = watchersIn(run);
  const newest = newestOf(all);
  if (!newest) return null;
  const at = listenerAt(run, currentAddress(newest.group));
  const running = all.filter(({ status }) => status === 'up');
  const current = running.filter(({ group }) => listenerAt(run, group.address) === at);
  const down = current.filter(({ group }) => group.sdown);
  const missing = running.filter((each) => misses(run, each, at, down.includes(each)));
  const [leader] = running
    .filter((each) => stepOf(each) !== null && listenerAt(run, currentAddress(each.group)) === at)
    .filter((each) => stepOf(each) !== 'reconfiguration' || !missing.includes(each))
    .toSorted((a, b) => order.indexOf(stepOf(b)) - order.indexOf(stepOf(a)) || votesOf(b) - votesOf(a));
  // A sentinel that still watches the old master cannot miss the new one.
  const isMissed = down.length > 0 || missing.some((each) => current.includes(each));
  if (!leader && !isMissed && run.processes[at]?.status === 'up') return null;
  const [timeout = null, ...others] = new Set(missing.map(({ group }) => Number(group.downAfter) * 1000));
  const agreed = down.filter(({ group }) => group.odown);
  // A sentinel that has yet to time out may have the lowest quorum.
  const counting =
    [agreed, [...down, ...missing.filter((each) => current.includes(each))], missing].find(
      ({ length }) => length > 0,
    ) ?? all;
  const ahead = forecast(run, all, missing, at);
  const outlook: SentinelOutlook = {
    master: nameAt(run, at),
    step: agreed.length > 0 ? 'odown' : down.length > 0 ? 'sdown' : 'unnoticed',
    forced: false,
    leader: null,
    replica: null,
    have: down.length,
    need: Math.min(...counting.map(({ group }) => group.quorum)),
    missedBy: missing.map(({ name }) => name),
    timeout:
      others.length === 0 && missing.every((each) => current.includes(each) && !each.sentinel.tilt)
        ? timeout
        : null,
    ...ahead,
    certain:
      down.every((each) => missing.includes(each)) &&
      missing.every((each) => current.includes(each)) &&
      ahead.certain,
  };
  if (!leader) return outlook;
  const attempt = { ...outlook, ...attemptOf(run, leader, running, ahead) };
  if (!leader.group.coordinated) return attempt;
  // Q19. It also depends on the master, and on how far the replica is behind.
  const obstacle = attempt.obstacle?.type === 'replicaLost' ? attempt.obstacle : null;
  return { ...attempt, coordinated: true, obstacle, certain: false };
}

/** What would keep the sentinels from replacing a master if it died now. `need`: the fewest votes that elect a leader. */
export type Readiness = Pick<SentinelOutlook, 'obstacle' | 'delay' | 'need' | 'certain'>;

/**
 * Returns what would keep the sentinels from replacing this master if it died now. Null if no sentinel
 * watches anything.
 */
export function readiness(run: RunState, master: number): Readiness | null {
  const all = watchersIn(run);
  if (all.length === 0) return null;
  const running = all.filter(({ status }) => status === 'up');
  const need = Math.min(...(running.length > 0 ? running : all).map(({ group }) => votesNeeded(group)));
  return { ...forecast(run, all, running, master), need };
}

function misses(run: RunState, watcher: Watcher, at: number, isDown: boolean): boolean {
  const answer = answerOf(run, watcher, at);
  return answer === 'none' || (answer === 'late' && isDown) || serverAt(run, at)?.server.master != null;
}

/**
 * Whether a replica's priority has changed to or from 0 without the sentinel's knowing. The next INFO may
 * come before or after the choice.
 */
const hasOldPriority = (run: RunState, { group }: Watcher): boolean =>
  group.odown &&
  [...group.replicas.values()].some(({ address, priority }) => {
    const server = serverAt(run, listenerAt(run, address))?.server;
    return server?.master && (server.parameters['replica-priority'] === 0) !== (priority === 0);
  });

const shareAnId = (running: readonly Watcher[]): boolean =>
  new Set(running.map(({ sentinel }) => sentinel.myId)).size < running.length;

function misconfigurationOf(run: RunState, running: readonly Watcher[], at: number): Misconfiguration | null {
  if (shareAnId(running)) return 'sameId';
  if (new Set(running.map(({ group }) => group.name)).size > 1) return 'otherName';
  if (running.some((each) => running.some(({ index }) => lacksPassword(run, each, index))))
    return 'sentinelPass';
  return running.some((each) => each.group.sentinels.size === 0 && lacksPassword(run, each, at))
    ? 'authPass'
    : null;
}

const isPredictable = (run: RunState, running: readonly Watcher[]): boolean =>
  !shareAnId(running) &&
  !running.some((watcher) => hasOldPriority(run, watcher)) &&
  running.every((watcher) =>
    [watcher.group, ...watcher.group.replicas.values(), ...watcher.group.sentinels.values()].every(
      ({ address, sdown, role }) => {
        const answer = answerOf(run, watcher, listenerAt(run, address));
        return answer === 'none' || (answer === 'prompt' && (!sdown || role === 'master'));
      },
    ),
  );

/**
 * Returns the outlook of the failover that this sentinel is attempting. An elected leader needs no other
 * sentinel, and goes on even if the master is back.
 */
function attemptOf(
  run: RunState,
  leader: Watcher,
  running: readonly Watcher[],
  ahead: Forecast,
): Partial<SentinelOutlook> {
  const { group, name } = leader;
  const step = stepOf(leader) ?? 'election';
  const have = votesOf(leader);
  const need = votesNeeded(group);
  const attempt = { step, forced: group.forced, leader: name, have, need, delay: null };
  if (step === 'election' && have < need) return attempt;
  const master = listenerAt(run, group.address);
  const led = { ...attempt, master: nameAt(run, master), certain: isPredictable(run, running) };
  const chosen = promotedOf(group);
  if (chosen === null) {
    const why = unsuitability(run, leader, master);
    if (why && ahead.obstacle === null) return { ...led, certain: false }; // another sentinel has a replica
    // Q10. A server that still reports to be a master may be made a replica at any moment, which closes the sentinel's link.
    const suitable = suitableReplicas(run, leader);
    const isSettled = [...group.replicas.values()].some(
      ({ address, roleReported }) => roleReported === 'slave' && suitable.includes(listenerAt(run, address)),
    );
    if (!why && !isSettled) return { ...led, obstacle: null, certain: false };
    return { ...led, obstacle: why && { type: 'noReplica', why } };
  }
  const at = listenerAt(run, chosen.address);
  const isLost = answerOf(run, leader, at) === 'none';
  return { ...led, replica: nameAt(run, at), obstacle: isLost ? { type: 'replicaLost' } : null };
}

/**
 * The wait from which a delayed failover counts as long, µs: time enough for the master to start, and for the
 * sentinels to hear it again.
 */
const LONG_DELAY = 10_000_000;

type Forecast = Pick<SentinelOutlook, 'obstacle' | 'delay' | 'certain'>;

/**
 * Q8. Whether the replicas are too stale even for a sentinel that starts now. It holds the master down later
 * than those that run, while a frozen one may have done so earlier.
 */
function isTooLate(run: RunState, all: readonly Watcher[], at: number): boolean {
  const running = all.filter(({ status }) => status === 'up');
  return (
    run.processes[at]?.status === 'dead' &&
    running.length > 0 &&
    all.every(({ status, group }) => status !== 'frozen' && group.downAfter === all[0]?.group.downAfter) &&
    running.every((each) => each.group.sdown && unsuitability(run, each, at) === 'stale')
  );
}

/**
 * Q6 to Q8. Predicts what will prevent or delay a failover. A sentinel needs 1) a quorum that misses the
 * master, 2) the votes of a majority, 3) a suitable replica.
 */
function forecast(run: RunState, all: readonly Watcher[], missing: readonly Watcher[], at: number): Forecast {
  const running = all.filter(({ status }) => status === 'up');
  const certain = isPredictable(run, running);
  const never = (obstacle: SentinelObstacle): Forecast => ({ obstacle, delay: null, certain });
  const quorum = Math.min(...(missing.length > 0 ? missing : all).map(({ group }) => group.quorum));
  if (missing.length < running.length && missing.length < quorum)
    return never({ type: 'answers', have: missing.length, need: quorum });
  const candidates = missing.map((watcher) => {
    const voters = [watcher, ...peersOf(run, watcher, running, at)];
    const witnesses = voters.filter((each) => missing.includes(each));
    const agree = witnesses.length >= watcher.group.quorum;
    return { watcher, witnesses, agree, have: voters.length, need: votesNeeded(watcher.group) };
  });
  const electable = candidates.filter(({ agree, have, need }) => agree && have >= need);
  if (electable.length === 0) {
    const agree = candidates.some((each) => each.agree);
    const [best] = candidates.toSorted((a, b) => b.have - b.need - (a.have - a.need));
    const need = best?.need ?? Math.max(1, ...all.map(({ group }) => votesNeeded(group)));
    if (!best || running.length < need)
      return never({
        type: 'tooFew',
        why: 'stopped',
        have: running.length,
        need,
        agree,
        ...(isTooLate(run, all, at) && { isTooLate: true }),
      });
    const { watcher, witnesses, have } = best;
    if (have >= need) return never({ type: 'answers', have: witnesses.length, need: watcher.group.quorum });
    const reached = running.filter(({ index }) => answerOf(run, watcher, index) !== 'none');
    const why = misconfigurationOf(run, running, at) ?? (reached.length > have ? 'unknown' : 'split');
    return never({ type: 'tooFew', why, have, need, agree });
  }
  const reasons = electable.map(({ watcher }) => unsuitability(run, watcher, at));
  const [why] = reasons;
  if (why && !reasons.includes(null)) return never({ type: 'noReplica', why });
  const [delay] = electable
    .map(({ watcher, witnesses }) => earliestAttempt(watcher, witnesses))
    .toSorted((a, b) => a.until - b.until);
  // Q8. A master does not report its priority. It does once a sentinel has made it a replica, which may come first.
  const hidesPriority = serversOf(run).some(
    ({ index, status, server }) =>
      index !== at &&
      status === 'up' &&
      server.master === null &&
      server.parameters['replica-priority'] === 0,
  );
  return {
    obstacle: null,
    delay: delay && delay.until > run.now ? { ...delay, isLong: delay.until - run.now > LONG_DELAY } : null,
    certain: certain && !hidesPriority && reasons.every((reason) => reason === null),
  };
}

/**
 * Q7, Q13. Returns when a sentinel may begin its next failover, and why it waits. In TILT it neither begins
 * one nor tells others that the master is down.
 */
function earliestAttempt(
  watcher: Watcher,
  witnesses: readonly Watcher[],
): Omit<NonNullable<Forecast['delay']>, 'isLong'> {
  const { failoverStartAt, failoverTimeout, quorum } = watcher.group;
  const tiltEnd = (each: Watcher): number =>
    each.sentinel.tilt ? toInstant(each, each.sentinel.tiltAt + Number(each.sentinel.periods.tilt)) : 0;
  const tilt = Math.max(tiltEnd(watcher), witnesses.map(tiltEnd).toSorted((a, b) => a - b)[quorum - 1] ?? 0);
  const retry = toInstant(watcher, failoverStartAt + 2 * Number(failoverTimeout));
  return retry > tilt ? { why: 'retry', until: retry } : { why: 'tilt', until: tilt };
}
