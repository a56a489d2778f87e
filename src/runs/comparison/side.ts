// Drives one run of a comparison, and counts what it costs. Boundary: measurePair.ts chooses where it ends.
import { applicationObserverOf, clientsOf, totalsIn, workloadIn } from '../../engine/index.ts';
import type { Config, Instant, ReadableRun } from '../../engine/index.ts';
import { observed } from '../study/observe.ts';
import { observedRunOf } from '../study/trial.ts';
import { ownKeysIn } from './ownKeys.ts';
import { isBoundToSeed } from './plan.ts';
import { countsIn, createRequestLog, waitingIn } from './requestLog.ts';
import type { ComparedRun, Costs, SideResult } from './result.ts';
import { isWorkloadSafe } from './safeWorkload.ts';
import { targetsOf } from './targets.ts';

/** A run has recovered once nothing has gone wrong for so many µs. */
export const CALM_US = 2_000_000;
/** A database has drained once a query waits for less than this share of its timeout. */
const DRAINED_SHARE = 0.25;

type Job = Config['app'];

/** Counts the failures that the counter shows. Without a job, those of typed commands are among them. */
const failuresIn = (seen: ReadableRun, job: Job): number =>
  job === 'none'
    ? clientsOf(seen.run).reduce((sum, { errors }) => sum + errors, 0)
    : countsIn(seen, job).failed;

function isDatabaseBehind({ run }: ReadableRun): boolean {
  const { application, workload } = workloadIn(run) ?? {};
  if (!application || !workload) return false;
  return application.database.busyUntil - run.now > DRAINED_SHARE * workload.databaseTimeout;
}

function limitIn({ run }: ReadableRun): SideResult['limit'] {
  const { droppedAt = null, spentAt = null } = workloadIn(run) ?? {};
  return droppedAt !== null ? 'queue' : spentAt !== null ? 'attempts' : null;
}

/** Returns the costs since time 0. The search for writes at risk makes it slow. */
function costsIn(seen: ReadableRun, job: Job): Costs {
  const { unserved, writesLost, writesAtRisk, keysLost, app } = totalsIn(seen.run);
  const view = applicationObserverOf(seen.run)?.viewIn(seen.run);
  return {
    failed: failuresIn(seen, job),
    outage: unserved,
    writesLost,
    writesAtRisk,
    keysLost,
    ordersLost: app?.ordersLost ?? 0,
    ordersDoubled: app?.ordersDoubled ?? 0,
    ordersPlacedAnyway: view?.job === 'orders' ? view.orders.placedAnyway.count : 0,
    databaseQueries: app?.databaseQueries ?? 0,
  };
}

/** Creates a run that carries out its actions as time passes, and records what they hit. `onStep` sees each step. */
function createPlayer(run: ComparedRun, onStep?: (seen: ReadableRun) => void) {
  const { config, seed, timeline } = run;
  const actions = timeline.map(({ action }) => action);
  const { simulation: unobserved, observer, isOver } = observedRunOf(config, seed, actions);
  function look(): void {
    observer.look();
    if (onStep) unobserved.read(onStep);
  }
  const simulation = observed(unobserved, { ...observer, look }, () => false);
  const hasTargets = !isBoundToSeed(run);
  const targets: string[] = [];
  look();
  return {
    simulation,
    targets,
    isSettled: (): boolean => observer.settledFor() >= 0,
    isOver: (): boolean => isOver(targets.length, simulation.now - (timeline.at(-1)?.at ?? 0)),
    /** Runs up to an instant (µs), and stops before its actions. */
    playTo(until: number): void {
      for (let next; (next = timeline[targets.length]) && next.at < until;) {
        simulation.runUntil(next.at);
        const hit = hasTargets ? targetsOf(next.action, unobserved) : '';
        targets.push(simulation.act(next.action) === null ? hit : 'refused');
      }
      simulation.runUntil(until as Instant);
    },
  };
}

export type Side = ReturnType<typeof createSide>;

/**
 * Creates one side. Only a run that is shown needs the fates of its requests and the person's keys, which are
 * those typed from `shown.ownFrom` (µs) on. Any other run stops once its costs are final, while the slower side goes on.
 */
export function createSide(run: ComparedRun, job: Job, shown: { readonly ownFrom: number } | null) {
  const log = shown && createRequestLog(job);
  const { simulation, targets, isSettled, isOver, playTo } = createPlayer(run, log?.look);
  const ownActions = run.timeline.filter(({ at }) => at >= (shown?.ownFrom ?? Infinity));
  const workloadFailures = (): number => simulation.read((seen) => countsIn(seen, job).failed);
  let [failed, failedAt, troubledAt] = [0, -Infinity, -Infinity];
  const costs = (): Costs => simulation.read((seen) => costsIn(seen, job));
  const areCostsFinal = (): boolean => isOver() && isWorkloadSafe(simulation) && costs().writesAtRisk === 0;
  let hasStopped = false;
  const count = (...kinds: string[]): number =>
    simulation.state.processes.filter(({ kind }) => kinds.includes(kind)).length;
  return {
    /** Whether the rest of the run would change nothing. */
    isOver,
    /** Returns the instant (µs) that the run has reached. */
    now: (): number => simulation.now,
    workloadFailures,
    costs,
    /** Returns the last instant (µs) at which requests failed, servers disagreed, or the database was behind. */
    troubledAt: (): number => troubledAt,
    /** Runs up to an instant (µs) without looking for trouble. */
    skipTo(at: number): void {
      playTo(at);
      failed = workloadFailures();
    },
    tickTo(at: number): void {
      if (hasStopped) return;
      playTo(at);
      const before = failed;
      failed = workloadFailures();
      if (failed > before) failedAt = at;
      if (failed > before || !isSettled() || simulation.read(isDatabaseBehind)) troubledAt = at;
      hasStopped = !shown && at - troubledAt === CALM_US && areCostsFinal();
    },
    result(): SideResult {
      const { now, config } = simulation;
      const { deployment, replicas, 'down-after-milliseconds': downAfter } = config;
      const isServed = simulation.isServed();
      const blocker = isServed ? null : simulation.service().blocker;
      return simulation.read((seen) => {
        const total = costsIn(seen, job);
        const isWaiting = waitingIn(seen, job).some((madeAt) => now - madeAt > CALM_US);
        return {
          costs: total,
          requests: log?.fates(seen) ?? null,
          ownKeys: ownKeysIn(seen, ownActions),
          hasRecovered:
            isServed &&
            !isWaiting &&
            now - failedAt >= CALM_US &&
            (job === 'cache' || total.writesAtRisk === 0),
          blocker,
          isDatabaseBehind: isDatabaseBehind(seen),
          limit: limitIn(seen),
          deployed: { deployment, replicas, 'down-after-milliseconds': downAfter },
          servers: count('server', 'node'),
          sentinels: deployment === 'sentinel' ? count('sentinel') : 0,
          targets: [...targets],
        };
      });
    },
  };
}
