// Measures one run: how long some slot was not served, which writes and keys are lost, when all agreed again, who took over.
// Boundary: watches a run that the caller drives, and changes nothing in it.
import { answer, totalsIn } from '../../engine/index.ts';
import type { OutageCause, Simulation, Totals } from '../../engine/index.ts';
import { isProcessOrLinkLoss } from '../../engine/actions/notes.ts';
import type { Instant, Note } from '../../engine/record.ts';
import type { Outcome } from './outcome.ts';

export interface Observer {
  hear(note: Note): void;
  /** Checks whether clients are served and processes agree. Call it after each event and each action. */
  look(): void;
  /** Returns for how many µs all processes have agreed, or -1 if they disagree or clients are not served. */
  settledFor(): number;
  outcome(): Outcome;
}

/** Note types after which, as after a loss, a process may have changed its view of who serves what. */
const turningPointTypes: ReadonlySet<string> = new Set([
  'thawed',
  'restarted',
  'healed',
  'clusterUp',
  'clusterDown',
  'promoted',
  'demoted',
  'replicates',
  'becameMaster',
  'becameReplica',
  'slotsUpdated',
  'slotsAssigned',
  'slotsReleased',
  'slotsFound',
  'forgotten',
  'nodeReset',
  'leftShard',
  'openSlotInherited',
  'met',
  '+switch-master',
  '+monitor',
  '-monitor',
  '+reset-master',
]);

/**
 * Creates an observer that measures one run. `isGossipOnly` means that no command or restart changes a node's
 * table, so every change comes with a note of that node.
 */
export function observe(simulation: Simulation, isGossipOnly: boolean): Observer {
  const elected: string[] = [];
  const exiting = new Set<string>();
  /** Nodes that hold the cluster to be down: while there is one, tables need not be compared. */
  const down = new Set<string>();
  /**
   * The groups of nodes that last disagreed on who serves what, without the nodes that have changed since. It
   * is a cache, since comparing all tables after each note is cubic.
   */
  let sides: readonly Set<string>[] = [];
  let turned = true;
  let cause: OutageCause | undefined;
  let lostAt: number | null = null;
  let partedAt: number | null = null;
  let agreedAt: number | null = null;
  const look = (): void => {
    if (takeDead(exiting, simulation)) turned = true;
    const present = simulation.isServed() ? undefined : simulation.service().blocker?.cause;
    if (!turned && cause === present) return;
    cause = present;
    turned = false;
    if (isGossipOnly && sides.filter(({ size }) => size > 0).length > 1) return;
    const isOwned = down.size === 0 && (cause === undefined || ownersRun(simulation, cause));
    sides = isOwned ? disputeIn(simulation) : [];
    const isAgreed = isOwned && sides.length === 0 && sentinelsAgree(simulation);
    if (isAgreed) agreedAt ??= simulation.now;
    else {
      agreedAt = null;
      partedAt ??= simulation.now;
    }
  };
  return {
    hear({ type, process, at }) {
      if (!isProcessOrLinkLoss({ type }) && !turningPointTypes.has(type)) return;
      turned = true;
      for (const side of sides) side.delete(process);
      if (type === promotionIn(simulation)) elected.push(process);
      if (type === 'exited') exiting.add(process);
      if (isProcessOrLinkLoss({ type })) lostAt ||= at; // servers that are dead from the start are no loss to recover from
      if (type === 'clusterDown') down.add(process);
      else if (type === 'clusterUp' || isProcessOrLinkLoss({ type })) down.delete(process);
    },
    look,
    settledFor: () => (agreedAt === null || cause !== undefined ? -1 : simulation.now - agreedAt),
    outcome() {
      look();
      const from = lostAt ?? partedAt ?? 0;
      return {
        ...costOf(simulation),
        agreement: agreedAt === null ? null : Math.max(0, agreedAt - from),
        elected,
      };
    },
  };
}

/** Measures the outage and the losses of a run. */
function costOf(simulation: Simulation): Omit<Outcome, 'agreement' | 'elected'> {
  const { missing, since, missingReads, readsFail } = simulation.service();
  const outage = since === null ? missing : null;
  const readOutage = readsFail ? null : missingReads;
  const { app: job, atStart } = simulation.config;
  const totals = simulation.read(({ run }) => totalsIn(run));
  const app = (job !== 'none' || atStart?.app) && totals.app;
  return {
    seed: simulation.seed,
    outage,
    ...(readOutage !== outage && { readOutage }),
    writesLost: lostIn(totals),
    ...(simulation.config.preload > 0 && { keysLost: totals.keysLost }),
    ...(app && { app }),
  };
}

/** The type of the note that reports a new master. It changes when a run grows into a cluster. */
export const promotionIn = ({ config }: Pick<Simulation, 'config'>): string =>
  config.deployment === 'cluster' ? 'promoted' : 'becameMaster';

/** Removes the processes that are gone, and says whether there were any. A process still runs for a moment after `exited`. */
function takeDead(exiting: Set<string>, simulation: Simulation): boolean {
  const before = exiting.size;
  if (before === 0) return false;
  const processes = simulation.read(({ run }) => run.processes);
  for (const { name, status } of processes) if (status === 'dead') exiting.delete(name);
  return exiting.size < before;
}

/**
 * Whether every slot has a running master. Servers can agree while clients fail, as with NOREPLICAS or at an
 * old address.
 */
function ownersRun(simulation: Simulation, cause: OutageCause): boolean {
  if (cause === 'dead' || cause === 'frozen' || cause === 'clusterDown') return false;
  const { nodes, ring } = simulation.survey();
  const masters = new Set(
    nodes.filter(({ process, role }) => process === 'up' && role === 'master').map(({ name }) => name),
  );
  return ring.every(({ owner }) => owner !== null && masters.has(owner));
}

/** Counts the writes that are lost or at risk. */
export const lostIn = ({ writesLost, writesAtRisk }: Totals): number => writesLost + writesAtRisk;

/**
 * Returns the running nodes that disagree on slots or the cluster's state, as one set of names for each
 * opinion. Empty if all agree.
 */
function disputeIn(simulation: Simulation): readonly Set<string>[] {
  if (simulation.config.deployment !== 'cluster') return [];
  const seen = simulation.read((run) => answer({ kind: 'disputes' }, { ...run, notes: [] }));
  const disputes = seen?.kind === 'disputes' ? seen.disputes : [];
  const found = disputes.find(({ topic }) => topic === 'slots' || topic === 'clusterState');
  return found?.says.map(({ by }) => new Set(by)) ?? [];
}

function sentinelsAgree(simulation: Simulation): boolean {
  if (simulation.config.deployment !== 'sentinel') return true;
  const { nodes, sentinels } = simulation.survey();
  const [master, ...others] = nodes.filter(({ process, role }) => process === 'up' && role === 'master');
  const isFollowed = sentinels.every(
    ({ process, follows }) => process !== 'up' || follows === null || follows === master?.name,
  );
  return master !== undefined && others.length === 0 && isFollowed;
}

/**
 * Wraps a simulation so that the observer checks it after each event and action. Time stops when `isOver`
 * says that the rest would change nothing. It gets the number of actions so far and the µs since the last
 * one.
 */
export function observed(
  simulation: Simulation,
  observer: Observer,
  isOver: (acted: number, since: number) => boolean,
): Simulation {
  let acted = 0;
  let actedAt = 0;
  const goesOn = (): boolean => !isOver(acted, simulation.now - actedAt);
  const step = (until?: Instant): boolean => {
    const isDone = simulation.step(until);
    observer.look();
    return isDone;
  };
  return {
    ...simulation,
    // A copy of these would stay as it is now.
    get now() {
      return simulation.now;
    },
    get processes() {
      return simulation.processes;
    },
    get state() {
      return simulation.state;
    },
    act(action) {
      const refusal = simulation.act(action);
      acted++;
      actedAt = simulation.now;
      observer.look();
      return refusal;
    },
    step,
    runUntil(until) {
      while (goesOn() && step(until));
      if (goesOn()) simulation.runUntil(until);
    },
  };
}
