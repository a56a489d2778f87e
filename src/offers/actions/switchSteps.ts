// The steps that give a master's role to a replica outside a cluster, without losing an acknowledged write.
// SENTINEL FAILOVER alone promotes a replica while the old master goes on taking writes, and these are lost. So
// the master first hands over with FAILOVER, which waits for the replica, and the sentinels then follow. Pure.
// Source: SPEC R18, Q8 to Q10. Boundary: a replica's menu and the audit's fix choose the servers, and
// switchMoves.ts says when a step is done.

/** One command of a switch of masters. `on` gets it; null means every sentinel. `to` is the new master. */
export type SwitchStep = { readonly argv: readonly string[] } &
  /** REPLICAOF, so that `on` copies `master`. */
  (
    | { readonly type: 'attach'; readonly on: string; readonly master: string }
    /** CONFIG SET replica-priority, so that the sentinels choose `to`. */
    | { readonly type: 'prefer'; readonly on: string; readonly to: string }
    /** CONFIG SET replica-read-only, so that the old master takes no writes as a replica. */
    | { readonly type: 'readOnly'; readonly on: string }
    /** SENTINEL SET of down-after-milliseconds: up, so that no failover begins by itself, and back. */
    | { readonly type: 'downAfter'; readonly on: null; readonly ms: number; readonly isRestore: boolean }
    /** FAILOVER TO on the master, which pauses writes for at most `pauseMs`. */
    | { readonly type: 'handover'; readonly on: string; readonly to: string; readonly pauseMs: number }
    /** SENTINEL FAILOVER, which is sent to one sentinel. */
    | { readonly type: 'sentinelFailover'; readonly on: string; readonly master: string; readonly to: string }
    /** CLIENT KILL on the old master, so that its clients ask the sentinels, which name `to`. */
    | { readonly type: 'disconnect'; readonly on: string; readonly to: string }
    /** A command that puts a server's setting back. It is sent even if the switch has failed. */
    | { readonly type: 'restore'; readonly on: string }
    /** REPLICAOF on another replica, once the new master has taken over. */
    | { readonly type: 'follow'; readonly on: string }
  );

export type StepOf<T extends SwitchStep['type']> = Extract<SwitchStep, { readonly type: T }>;

/** The master waits for an acknowledgement, which a replica sends once a second. */
const MIN_PAUSE_MS = 2000;
const MAX_PAUSE_MS = 5000;
/** A paused master leaves the sentinels' pings unanswered. The pause must end this long before they hold it down. */
const MARGIN_MS = 1000;

export const priorityCommand = (priority: number): readonly string[] => [
  'CONFIG',
  'SET',
  'replica-priority',
  String(priority),
];

export interface RankedReplica {
  readonly name: string;
  readonly priority: number;
}

export const preferStep = (on: string, to: string, priority: number): StepOf<'prefer'> => ({
  type: 'prefer',
  on,
  to,
  argv: priorityCommand(priority),
});

/**
 * Returns the replica-priority changes that make the sentinels promote `next`. SENTINEL FAILOVER names no
 * replica, so the priorities must leave one choice.
 */
export function preferSteps(next: RankedReplica, others: readonly RankedReplica[]): StepOf<'prefer'>[] {
  const rivals = others.filter(({ priority }) => priority > 0);
  if (next.priority > 0 && rivals.every(({ priority }) => priority > next.priority)) return [];
  return [
    ...(next.priority === 1 ? [] : [preferStep(next.name, next.name, 1)]),
    ...rivals.filter(({ priority }) => priority === 1).map(({ name }) => preferStep(name, next.name, 2)),
  ];
}

export const downAfterStep = (group: string, ms: number, isRestore: boolean): StepOf<'downAfter'> => ({
  type: 'downAfter',
  on: null,
  ms,
  isRestore,
  argv: ['SENTINEL', 'SET', group, 'down-after-milliseconds', String(ms)],
});

/** `address` is the host and port by which the master `on` knows the replica `to`. */
export const handoverStep = (
  on: string,
  to: string,
  address: readonly string[],
  pauseMs = MAX_PAUSE_MS,
): StepOf<'handover'> => ({
  type: 'handover',
  on,
  to,
  pauseMs,
  argv: ['FAILOVER', 'TO', ...address, 'TIMEOUT', String(pauseMs)],
});

/** Who takes part in a switch under Sentinel. `group` is the name by which the sentinels know the master. */
export interface SentinelSwitch {
  readonly group: string;
  readonly sentinel: string;
  readonly master: string;
  readonly to: string;
}

export const sentinelFailoverStep = ({
  group,
  sentinel,
  master,
  to,
}: SentinelSwitch): StepOf<'sentinelFailover'> => ({
  type: 'sentinelFailover',
  on: sentinel,
  master,
  to,
  argv: ['SENTINEL', 'FAILOVER', group],
});

interface Handover extends SentinelSwitch {
  readonly address: readonly string[];
  /** The sentinels' down-after-milliseconds, and the lowest that any of them has. */
  readonly usualMs: number;
  readonly leastMs: number;
  /** Whether the old master has replica-read-only no. */
  readonly staysWritable: boolean;
}

/** Returns the steps from the master's handover until its clients use the new master. The priorities come before. */
export function sentinelHandoverSteps(plan: Handover) {
  const { group, master: on, to, usualMs, leastMs } = plan;
  const isTooShort = leastMs < MIN_PAUSE_MS + MARGIN_MS;
  const pauseMs = isTooShort ? MAX_PAUSE_MS : Math.min(MAX_PAUSE_MS, leastMs - MARGIN_MS);
  return [
    ...(plan.staysWritable
      ? [{ type: 'readOnly', on, argv: ['CONFIG', 'SET', 'replica-read-only', 'yes'] } as const]
      : []),
    ...(isTooShort ? [downAfterStep(group, MAX_PAUSE_MS + MARGIN_MS, false)] : []),
    handoverStep(on, to, plan.address, pauseMs),
    sentinelFailoverStep(plan),
    { type: 'disconnect', on, to, argv: ['CLIENT', 'KILL', 'TYPE', 'normal'] } as const,
    ...(isTooShort ? [downAfterStep(group, usualMs, true)] : []),
  ];
}
