// What an observer sees of the application: its totals, its recent requests, and notes about its orders.
// Source: SPEC Y7, Y8. Boundary: changes only the observer's own memory.
import type { NoteEmitter } from '../checkers/world.ts';
import type { Activity, Trouble } from '../client/applicationState.ts';
import { workloadIn } from '../client/observe.ts';
import { addedSince } from '../client/openExchanges.ts';
import { listenerAt } from '../kernel/state.ts';
import type { RunState } from '../kernel/state.ts';
import type { OrderFates } from '../survey/application.ts';
import { ledgerOf, overloadOf, reportedOrdersOf, sinceActionOf } from '../survey/observers.ts';
import type { AppTotals, ApplicationView, DatabaseView, OrdersView, TroubleView } from '../survey/view.ts';
import { QUEUED_TIMEOUTS } from './cache.ts';
import { orderFatesIn } from './orderFates.ts';
import { MAX_ORDERS } from './orders.ts';
import { QUARTER_US } from './requests.ts';
import type { AppClient } from './requests.ts';

const SECOND_US = 1_000_000;
/** Y8. The recent requests are those of the last second. If they are too few, older ones are added. */
const RECENT = { quarters: 4, minRequests: 3, maxQuarters: 20 } as const;
/** Y8. Rates and hit ratios span so many quarters of a second. */
const RATE_QUARTERS = 8;

const clientIn = (run: RunState): AppClient => workloadIn(run) as AppClient;

function ordersIn(run: RunState, client: AppClient): OrdersView {
  const { placed, confirmed, failed } = client.application.orders;
  const fates = orderFatesIn(run, client);
  // Y7. While writes are only in flight, the lists cannot tell whether they are lost.
  const isUndecided = ledgerOf(run).adrift.size > 0;
  return {
    placed,
    confirmed,
    failed: failed.length,
    lost: isUndecided ? reportedOrdersOf(run).lost : fates.all('lost'),
    doubled: fates.all('doubled'),
    placedAnyway: fates.all('placedAnyway'),
    isAtLimit: placed === MAX_ORDERS,
  };
}

/** W19. Returns the highest order that was doubled or placed anyway before the last action that was no command. */
function markedBeforeAction(run: RunState): number {
  const { latest = 0, beforeAction = 0, actionAt } = reportedOrdersOf(run).marked ?? {};
  return actionAt === sinceActionOf(run).changedAt ? beforeAction : latest;
}

export function fatesIn(run: RunState): OrderFates {
  const before = markedBeforeAction(run);
  return { has: orderFatesIn(run, clientIn(run)).has, isNews: (order) => order > before };
}

/** Y7. Notes the orders that have been lost or doubled since the last sample. */
export function sample(run: RunState, say: NoteEmitter): void {
  const client = clientIn(run);
  const overload = overloadOf(run);
  if (client.application.database.overload?.isOver === false)
    overload.rate = Math.max(overload.rate, client.workload.rate);
  if (client.application.orders.placed === 0) return;
  const reported = reportedOrdersOf(run);
  const now = ordersIn(run, client);
  // W19. An action while orders still fail belongs to the same trouble, so the marks stay news.
  const isFailing = client.application.failing?.isOver === false;
  reported.marked = {
    latest: isFailing
      ? (reported.marked?.latest ?? 0)
      : Math.max(0, ...now.doubled.latest, ...now.placedAnyway.latest),
    beforeAction: markedBeforeAction(run),
    actionAt: sinceActionOf(run).changedAt,
  };
  for (const fate of ['lost', 'doubled'] as const) {
    const orders = now[fate].count - reported[fate].count;
    reported[fate] = now[fate];
    const note = { orders, latest: now[fate].latest.at(-1) ?? 0, causes: [client.why] };
    if (orders > 0) say('w1', { type: fate === 'lost' ? 'ordersLost' : 'ordersDoubled', ...note });
  }
}

export function totalsIn(run: RunState): AppTotals {
  const client = clientIn(run);
  const { requests, failed, database } = client.application;
  const { confirmed, lost, doubled } = ordersIn(run, client);
  return {
    requests,
    failed,
    databaseQueries: database.queries,
    ordersConfirmed: confirmed,
    ordersLost: lost.count,
    ordersDoubled: doubled.count,
  };
}

const troubleView = (trouble: Trouble | null): TroubleView | null =>
  trouble && { from: trouble.from, lastAt: trouble.lastAt, count: trouble.count, isOver: trouble.isOver };

function recentIn(activity: readonly Activity[], present: number): ApplicationView['recent'] {
  let [succeeded, failed] = [0, 0];
  for (const each of activity.toReversed()) {
    const age = present - each.quarter;
    if (age > (succeeded + failed < RECENT.minRequests ? RECENT.maxQuarters : RECENT.quarters)) break;
    succeeded += each.succeeded;
    failed += each.failed;
  }
  return { succeeded, failed };
}

function databaseIn(
  { application, workload }: AppClient,
  past: readonly Activity[],
  now: number,
): DatabaseView {
  const { busyUntil, overload } = application.database;
  const { databaseRate, databaseTimeout } = workload;
  const quarters = Math.floor(now / QUARTER_US) - (past[0]?.quarter ?? 0);
  const queries = past.reduce((sum, each) => sum + each.queries, 0);
  const queriesPerSecond = queries && (queries * SECOND_US) / (quarters * QUARTER_US);
  const wait = Math.max(0, Math.ceil(busyUntil - now));
  return {
    queriesPerSecond,
    load: queriesPerSecond / databaseRate,
    queued: Math.ceil((wait * databaseRate) / SECOND_US),
    capacity: Math.ceil((QUEUED_TIMEOUTS * databaseTimeout * databaseRate) / SECOND_US),
    wait,
    overload: troubleView(overload),
  };
}

function lookupsIn(run: RunState, { nodes }: AppClient, past: readonly Activity[]) {
  const lookups: Record<string, { reads: number; hits: number }> = {};
  for (const [node, { reads, hits }] of past.flatMap((each) => [...each.lookups])) {
    const link = nodes[node];
    const name = link && run.processes[listenerAt(run, link)]?.name;
    if (name === undefined) continue;
    const sum = (lookups[name] ??= { reads: 0, hits: 0 });
    sum.reads += reads;
    sum.hits += hits;
  }
  return lookups;
}

/** Y8. The workload must have a job. */
export function viewIn(run: RunState): ApplicationView {
  const client = clientIn(run);
  const { activity, failing, waiting } = client.application;
  const since = run.now - SECOND_US;
  const young = addedSince(client, since);
  const present = Math.floor(run.now / QUARTER_US);
  const common = {
    recent: recentIn(activity, present),
    waiting: waiting - young.filter(({ isForApp, askedAt }) => isForApp && askedAt >= since).length,
    failing: troubleView(failing),
  };
  if (client.workload.app === 'orders') return { job: 'orders', ...common, orders: ordersIn(run, client) };
  const past = activity.filter(({ quarter }) => quarter < present && quarter >= present - RATE_QUARTERS);
  return {
    job: 'cache',
    ...common,
    pagesFailed: client.application.failed - client.application.orders.failed.length,
    database: databaseIn(client, past, run.now),
    turnedAway: Math.max(0, 1 - client.workload.rate / overloadOf(run).rate) || 0,
    lookups: lookupsIn(run, client, past),
  };
}
