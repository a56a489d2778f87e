// The observers of a whole run: lost service, the ledger of acknowledged writes, and the checkers. Their memory is plain data in
// the run's state. Boundary: they make notes and totals, and never touch a process.
import {
  afterAction,
  afterInput,
  createCheckers,
  memoriesIn,
  onNote,
  violationsOf,
} from '../checkers/index.ts';
import type { CheckerState, PromiseChecks, Violation, Watch } from '../checkers/index.ts';
import type { Ledger } from '../checkers/ledger.ts';
import { watchPreloaded } from '../checkers/lookout.ts';
import { atRest } from '../checkers/rest.ts';
import { stalenessOf } from '../checkers/staleness.ts';
import type { Leaders } from '../checkers/staleness.ts';
import type { SeenServer } from '../checkers/world.ts';
import type { Config } from '../config.ts';
import type { Loop } from '../kernel/loop.ts';
import type { Input, NoteBody, NoteNumber } from '../kernel/process.ts';
import type { RunState } from '../kernel/state.ts';
import { configNow } from '../machine/state.ts';
import { followLab, followWrite } from './lab.ts';
import type { Action } from '../record.ts';
import {
  hasPrograms,
  checkAfterAction,
  checkAfterInput,
  createMonitor,
  markChange,
} from '../availability/monitor.ts';
import type { Monitor } from '../availability/monitor.ts';
import { pastConditions } from '../availability/history.ts';
import { firstAfter, totalAt } from '../availability/outages.ts';
import { serviceNoteTypes } from '../availability/serviceNoteTypes.ts';
import { followIsolation } from './isolation.ts';
import { followDeployment } from './redeployment.ts';
import { followCopies } from './replication/copyLoops.ts';
import type { CopyLoops } from './replication/copyLoops.ts';
import {
  countBlockage,
  createIncident,
  followIncident,
  followOutage,
  rememberLosses,
  unexplainedTime,
} from './incident.ts';
import type { Incident } from './incident.ts';
import { createMeter, followLoadChange, keysEvictedIn, takeSample } from './load/load.ts';
import { missRatioOf } from './load/misses.ts';
import type { Meter } from './load/load.ts';
import { followAdd, followScaling } from './scaling.ts';
import type { Scalings } from './scaling.ts';
import { actingMaster, createRoles, followRoles } from './slotless/roles.ts';
import type { Roles } from './slotless/roles.ts';
import { createPast, followPast, isWrite } from './past.ts';
import type { PastEvents } from './past.ts';
import { followPause, pastPauses } from './pauses.ts';
import type { Pauses } from './pauses.ts';
import { createFocus, followFocus } from './placement/focus.ts';
import type { Focus } from './placement/focus.ts';
import { createKeyCounts, sampleKeyCounts } from './placement/keyCounts.ts';
import type { KeyCounts } from './placement/keyCounts.ts';
import { addReplicaMove, createTraces, followKeyMoves, queuesIn } from './placement/traces.ts';
import type { Traces } from './placement/traces.ts';
import { createTrails, followTrails } from './placement/trails.ts';
import type { Trails } from './placement/trails.ts';
import { createRows, followRow } from './rows.ts';
import type { Rows } from './rows.ts';
import { reshardedSlots } from './slots/duties.ts';
import { createShards, followShard } from './shards.ts';
import type { Shards } from './shards.ts';
import { createStrains, followChange, followStrains } from './load/strains.ts';
import type { Strains } from './load/strains.ts';
import { followResyncs } from './tiles/resyncs.ts';
import type { Resyncs } from './tiles/resyncs.ts';
import { cutsIn } from './cuts.ts';
import type { Cut, PastCondition, Promotion, Totals } from './view.ts';
import { keysIn } from '../checkers/preloaded.ts';
import { stillLost } from '../checkers/recovery.ts';
import { eachAtRiskOn, writesAtRisk } from '../forecast/atRisk.ts';
import type { RiskVisitor } from '../forecast/atRisk.ts';
import { followElection } from './failover/elections.ts';
import type { Elections } from './failover/elections.ts';
import { promotionIn } from './failover/promotion.ts';
import { applicationObserverOf, createReportedOrders } from './application.ts';
import type { ReportedOrders } from './application.ts';
import { clientsOf } from './senders.ts';

interface ObserverState {
  readonly monitor: Monitor;
  readonly incident: Incident;
  network: { readonly immutable: true; readonly cuts: readonly Cut[] };
  readonly checkers: CheckerState;
  readonly past: PastEvents;
  readonly roles: Roles;
  readonly copyLoops: CopyLoops;
  readonly resyncs: Resyncs;
  readonly scalings: Scalings;
  readonly shards: Shards;
  readonly rows: Rows;
  readonly trails: Trails;
  traces: Traces;
  readonly keyCounts: KeyCounts;
  readonly focus: Focus;
  readonly pauses: Pauses;
  readonly meter: Meter;
  readonly strains: Strains;
  readonly elections: Elections;
  readonly orders: ReportedOrders;
  /** The workload's highest rate while the application's database was overloaded, or 0. */
  readonly overload: { rate: number };
  /**
   * The instant of the last action, µs, and the promotion since the last one that was no command. `changedAt`
   * leaves out commands and lines in a terminal. `healed` is the network before that action, if it has healed all cuts.
   */
  readonly sinceAction: {
    at: number;
    changedAt: number;
    promotion: Promotion | null;
    healed: ObserverState['network'] | null;
  };
}

export interface Observers {
  onNote(n: NoteNumber, process: string, body: NoteBody): void;
  onHandled(process: number, input: Input): void;
  onAct(action: Action, isRefused: boolean): void;
  /** L1. Runs `change`, which alters processes, maybe amid an input. That input's notes are judged later. */
  onChange<T>(change: () => T): T;
  /** Called after the run has been restored to another instant. */
  onRestored(): void;
}

function createObserved(run: RunState, config: Config, checks: PromiseChecks | null): ObserverState {
  const checkers = createCheckers(checks);
  const shards = createShards(run, config);
  if (config.preload > 0) watchPreloaded(checkers.ledger, run);
  return {
    monitor: createMonitor(run, config),
    incident: createIncident(),
    network: { immutable: true, cuts: [] },
    checkers,
    roles: createRoles(),
    copyLoops: new Map(),
    resyncs: new Map(),
    scalings: new Map(),
    past: createPast(),
    shards,
    rows: createRows(shards, config),
    trails: createTrails(),
    traces: createTraces(),
    keyCounts: createKeyCounts(config),
    focus: createFocus(run),
    pauses: new Map(),
    meter: createMeter(),
    strains: createStrains(),
    elections: new Map(),
    orders: createReportedOrders(),
    overload: { rate: 0 },
    sinceAction: { at: 0, changedAt: 0, promotion: null, healed: null },
  };
}

/** Puts the observers' memory into the run's state, and returns the hooks that the loop calls. */
export function createObservers(
  held: { run: RunState },
  loop: Loop,
  first: Config,
  checks: PromiseChecks | null,
): Observers {
  held.run.observed = createObserved(held.run, first, checks);
  const watch: { -readonly [Part in keyof Watch]: Watch[Part] } = {
    world: held.run, // set before each use, since a getter is slow
    say: (process, note) => loop.note(process, note),
    checks,
    memories: memoriesIn(held.run),
  };
  const onRestored = (): void => void watch.memories.splice(0, Infinity, ...memoriesIn(held.run));
  const lookAtAll = (hasChanged: boolean): void => {
    watch.world = held.run;
    updateIncident(held.run);
    if (first.lab) lookAtLab(held.run);
    for (const index of held.run.processes.keys()) followPause(stateOf(held.run).pauses, held.run, index);
    if (hasChanged) checkAfterAction(monitorOf(held.run), held.run);
    afterAction(stateOf(held.run).checkers, watch);
  };
  return {
    onRestored,
    onNote(n, process, body) {
      const config = configNow(held.run, first);
      if (first.lab && body.type === 'added' && 'deployment' in body) {
        held.run.observed = createObserved(held.run, config, checks);
        onRestored();
      }
      followNote(held.run, config, { n, process, body });
    },
    onChange(change) {
      const { checkers } = stateOf(held.run);
      const { decisions: pending } = checkers;
      checkers.decisions = [];
      const result = change();
      lookAtAll(true);
      checkers.decisions = pending;
      return result;
    },
    onHandled(process, input) {
      watch.world = held.run;
      updateIncident(held.run);
      if (first.lab && monitorOf(held.run).changedAt === held.run.now) lookAtLab(held.run);
      followPause(stateOf(held.run).pauses, held.run, process);
      if (held.run.now >= meterOf(held.run).dueAt) sampleLoad(held.run, watch);
      checkAfterInput(monitorOf(held.run), held.run, process, input);
      afterInput(stateOf(held.run).checkers, watch, process, input);
    },
    onAct(action, isRefused) {
      if (!isRefused) followAction(held.run, first, action);
      lookAtAll(!isRefused);
    },
  };
}

function followAction(run: RunState, config: Config, action: Action): void {
  followFocus(focusOf(run), run, action);
  sinceActionOf(run).at = run.now;
  if (action.type !== 'command') sinceActionOf(run).promotion = null;
  if (action.type !== 'command' && action.type !== 'type') {
    sinceActionOf(run).changedAt = run.now;
    sinceActionOf(run).healed =
      action.type === 'heal' && run.paths.cuts.size === 0 ? stateOf(run).network : null;
  }
  for (const trail of trailsOf(run).migrations) trail.isSinceAction = false;
  // An action in the middle of a reshard would leave a trace of only a part of it.
  if (reshardedSlots(run).length === 0) stateOf(run).traces = createTraces(queuesIn(run, meterOf(run)));
  if (action.type === 'cut' || action.type === 'heal') {
    followIsolation(monitorOf(run), run, config, action);
    stateOf(run).network = { immutable: true, cuts: cutsIn(run) }; // V1
  }
  if (action.type === 'add' && !action.sentinels) followAdd(scalingsOf(run), run);
  if (action.type === 'workload' && action.connections !== undefined)
    monitorOf(run).hasPool = action.connections > 0;
  if (action.type === 'workload' && action.clientTimeout) monitorOf(run).timeout = action.clientTimeout;
}

function sampleLoad(run: RunState, { say }: Watch): void {
  takeSample(meterOf(run), run);
  sampleKeyCounts(keyCountsOf(run), run);
  followStrains(strainsOf(run), run, monitorOf(run));
  applicationObserverOf(run)?.sample(run, say);
}

function updateIncident(run: RunState): void {
  const { incident, monitor, checkers } = stateOf(run);
  rememberLosses(incident, monitor.writes, checkers.ledger.losses);
  followOutage(incident, monitor.writes, run.now);
  countBlockage(incident, monitor, run.now);
}

function lookAtLab(run: RunState): void {
  const { monitor, roles } = stateOf(run);
  if (!monitor.isCluster) followLab(run, monitor, roles);
}

function followNote(
  run: RunState,
  config: Config,
  { n, process, body }: { readonly n: NoteNumber; readonly process: string; readonly body: NoteBody },
): void {
  const state = stateOf(run);
  const { writes } = state.monitor;
  if (body.type === 'clientsReconfigured') followDeployment(state, run, process);
  if (serviceNoteTypes.has(body.type)) markChange(state.monitor, run.now);
  updateIncident(run);
  followIncident(state.incident, run, writes, { type: body.type, process });
  followCopies(state.copyLoops, process, body);
  followResyncs(state.resyncs, process, body);
  state.sinceAction.promotion = promotionIn(process, body) ?? state.sinceAction.promotion;
  followScaling(state.scalings, process, body);
  followChange(state.strains, run, body);
  followLoadChange(state.meter, body, run.now);
  if (config.deployment !== 'cluster') followRoles(state.roles, process, body);
  followElection(state.elections, run, process, body);
  followPast(state.past, run, process, body);
  if (config.lab && isWrite(body)) followWrite(run, state.monitor, state.roles, body.by);
  const moved = followShard(state.shards, run, config, { process, body });
  const left = moved === null ? null : followRow(state, run, moved);
  if (left && 'master' in body) addReplicaMove(state.traces, left);
  followKeyMoves(state.traces, run, state.focus.ownership, { process, body });
  followTrails(state.trails, run, process, body);
  onNote(state.checkers, n, process, body);
}

/** Returns the invariants that this run has broken. Empty if the run was created without checkers. */
export const violations = (run: RunState): readonly Violation[] => violationsOf(stateOf(run).checkers);

/** P6 to P8, for a cluster that has converged. Returns what is wrong, or true. */
export const whatIsWrongAtRest = (run: RunState): true | string =>
  atRest(run, stateOf(run).checkers.ledger, stateOf(run).checkers.strangers);

const stateOf = (run: RunState): ObserverState => run.observed as ObserverState;
export const pastOf = (run: RunState): PastEvents => stateOf(run).past;
export const ledgerOf = (run: RunState): Ledger => stateOf(run).checkers.ledger;
export const incidentOf = (run: RunState): Incident => stateOf(run).incident;
export const rolesOf = (run: RunState): Roles => stateOf(run).roles;
export const scalingsOf = (run: RunState): Scalings => stateOf(run).scalings;
export const copyLoopsOf = (run: RunState): CopyLoops => stateOf(run).copyLoops;
export const resyncsOf = (run: RunState): Resyncs => stateOf(run).resyncs;
export const sinceActionOf = (run: RunState): ObserverState['sinceAction'] => stateOf(run).sinceAction;
export const trailsOf = (run: RunState): Trails => stateOf(run).trails;
export const tracesOf = (run: RunState): Traces => stateOf(run).traces;
export const keyCountsOf = (run: RunState): KeyCounts => stateOf(run).keyCounts;
export const focusOf = (run: RunState): Focus => stateOf(run).focus;
export const meterOf = (run: RunState): Meter => stateOf(run).meter;
export const strainsOf = (run: RunState): Strains => stateOf(run).strains;
export const electionsOf = (run: RunState): Elections => stateOf(run).elections;
export const overloadOf = (run: RunState): { rate: number } => stateOf(run).overload;

export const reportedOrdersOf = (run: RunState): ReportedOrders => stateOf(run).orders;
export const rowsOf = (run: RunState): Rows => stateOf(run).rows;
export const shardOf = (run: RunState, index: number): number => stateOf(run).shards.get(index) ?? 0;

/** The conditions that a server has had, in the order of their beginning. */
export function historyOf(run: RunState, index: number): PastCondition[] {
  const { monitor, pauses } = stateOf(run);
  const conditions = pastConditions(monitor.histories[index], run.now);
  return pauses.has(index)
    ? [...conditions, ...pastPauses(pauses, index, run.now)].toSorted((a, b) => a.from - b.from)
    : conditions;
}

// ── Service ────────────────────────────────────────────────────────────────────────────────────────────────────

export const monitorOf = (run: RunState): Monitor => stateOf(run).monitor;
export const cutsOf = (run: RunState): readonly Cut[] => stateOf(run).network.cuts;

/** Returns the acting master, or undefined in a cluster. */
export const masterWithoutSlots = (run: RunState): SeenServer | undefined =>
  run.processes.some(({ kind }) => kind === 'node')
    ? undefined
    : actingMaster(run, rolesOf(run), monitorOf(run));

/** W13. Visits each write that is at risk, with the server at which it is shown. */
export const eachAtRiskOf = (run: RunState, visit: RiskVisitor): void =>
  eachAtRiskOn(ledgerOf(run), run, rolesOf(run), () => masterWithoutSlots(run), visit);

/** W13. Returns the number of writes at risk, by server name. */
export function atRiskOf(run: RunState): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  eachAtRiskOf(run, (_, name, count) => counts.set(name, (counts.get(name) ?? 0) + count));
  return counts;
}

/** W9. The age of the oldest acknowledged write that a replica lacks, µs. */
export const staleness = (run: RunState, replica: SeenServer, leaders: Leaders): number =>
  stalenessOf(stateOf(run).checkers.ledger, run, replica, leaders);

/** The totals that the page shows. */
export function totals(run: RunState): Totals {
  const { monitor, incident, checkers } = stateOf(run);
  const { before } = incident;
  const unserved = totalAt(monitor.writes, run.now);
  const writesLost = checkers.ledger.lost;
  const sum = { requests: 0, redirects: 0, errors: 0 };
  const isWatching = hasPrograms(run);
  const app = applicationObserverOf(run)?.totalsIn(run);
  for (const client of clientsOf(run)) {
    sum.requests += client.requests;
    sum.redirects += client.redirects;
    if (!isWatching || client.kind === 'sockets') sum.errors += client.errors;
  }
  return {
    ...sum,
    writesAcknowledged: checkers.ledger.acknowledged,
    writesLost,
    writesRecovered: writesLost - stillLost(checkers.ledger),
    keysLost: keysIn(checkers.ledger.preloaded.losses),
    keysEvicted: keysEvictedIn(run),
    missRatio: missRatioOf(strainsOf(run).lookups),
    writesAtRisk: writesAtRisk(checkers.ledger, run, rolesOf(run), () => masterWithoutSlots(run)),
    unserved,
    unreadable: totalAt(monitor.reads, run.now),
    unservedInIncident: unserved - before.unserved,
    outagesInIncident: monitor.writes.ended.length - before.outages,
    lostInIncident: stillLost(checkers.ledger, before.lost),
    unexplained: unexplainedTime(incident, run, monitor.isCluster),
    outageFrom: firstAfter(monitor.writes, before.unserved),
    lastOutageFrom: monitor.writes.ended.at(-1)?.[0],
    ...(app && { app }),
  };
}
