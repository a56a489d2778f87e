// Finds the facts about the application: what its users see, and what has become of its orders. Pure.
import { isWorkloadName } from '../../engine/names.ts';
import { SLOTS } from '../../engine/server/keyspace/slot.ts';
import { orderFates } from '../../i18n/texts/story/app.ts';
import type { AppJob, AppNews, OrderNews, OverloadCause } from '../../i18n/texts/story/app.ts';
import { orderLossReasonIn } from '../chapters/app.ts';
import { historyOf } from '../history/history.ts';
import { situationOf } from '../situations/index.ts';
import { isPromotion, latestNoteOfType } from '../state/facts.ts';
import type { RunFacts } from '../state/facts.ts';
import { isAllServed, isUp } from '../state/run.ts';
import type { Segment } from '../state/run.ts';
import type { FactFinder } from './fact.ts';

export const jobOf = ({ app }: RunFacts): AppJob | null => (app && app !== 'none' ? app : null);

/** Returns the ranges of slots in which the application's writes, or its reads, fail. */
const blockedFor = ({ ring }: RunFacts, field: 'blocker' | 'readBlocker'): readonly Segment[] =>
  ring.filter((segment) => isWorkloadName(segment[field]?.client ?? ''));

/** The instant (µs) of the latest incident's first fault, or 0. */
const incidentFrom = ({ notes }: RunFacts): number => historyOf(notes).incidents.at(-1)?.causes[0]?.at ?? 0;

/** Finds that a client with a fixed address still writes to a master that has been replaced. */
function findLeftBehind(facts: RunFacts, job: AppJob): AppNews | null {
  const { nodes, notes, clientDiscovery } = facts;
  const heir = notes.findLast(isPromotion)?.process;
  if (clientDiscovery !== 'fixed' || !nodes.some((node) => node.name === heir && isUp(node))) return null;
  const name = blockedFor(facts, 'blocker').find(({ owner }) => owner === heir)?.blocker?.node;
  const old = nodes.find((node) => node.name === name && name !== heir);
  if (!old) return null;
  const state = old.process === 'dead' ? 'dead' : old.role === 'replica' ? 'replica' : null;
  return { type: 'leftBehind', job, node: old.name, state, isDown: facts.users === 'down' };
}

/** Finds that a master that has been replaced still takes the orders of a client with a fixed address. */
function findOldMaster(facts: RunFacts): AppNews | null {
  const { nodes, notes, ring, clientDiscovery, appMaster } = facts;
  const heir = notes.findLast(isPromotion)?.process;
  if (clientDiscovery !== 'fixed' || !heir || !appMaster || appMaster === heir || ring[0]?.owner !== heir)
    return null;
  const areMasters = [heir, appMaster].every((name) =>
    nodes.some((node) => node.name === name && isUp(node) && node.role === 'master'),
  );
  return areMasters && isAllServed(facts) && facts.users !== 'down'
    ? { type: 'oldMaster', job: 'orders', node: appMaster, heir }
    : null;
}

function overloadCauseOf(facts: RunFacts): OverloadCause | null {
  if ((facts.rate ?? 0) < (facts.databaseRate ?? 0)) return 'backlog';
  if (blockedFor(facts, 'readBlocker').length > 0) return 'noReads';
  if (blockedFor(facts, 'blocker').length > 0) return 'noWrites';
  if (!isAllServed(facts) || !facts.isDatabaseBehind) return null;
  return facts.isCacheEmpty ? 'empty' : 'misses';
}

/** Finds that pages load although their reads fail at Redis. */
function findSpared(facts: RunFacts): AppNews | null {
  const blocked = blockedFor(facts, 'readBlocker');
  if (blocked.length === 0 || facts.users !== 'served') return null;
  const slots = blocked.reduce((sum, { first, last }) => sum + last - first + 1, 0);
  const isPart = (parts: number): boolean =>
    facts.distribution === 'uniform' && Math.abs(slots - SLOTS / parts) < 2;
  const dead = new Set(blocked.flatMap(({ readBlocker: by }) => (by?.cause === 'dead' && by.node) || []));
  return {
    type: 'spared',
    job: 'cache',
    dead: dead.size === 1 ? ([...dead][0] ?? null) : null,
    share: slots === SLOTS ? 'all' : isPart(2) ? 'half' : isPart(3) ? 'third' : 'some',
    isTooMuch: facts.isDatabaseBehind === true,
  };
}

function troubleOf(facts: RunFacts, job: AppJob): AppNews | null {
  const { users, outageFrom, unserved, failingFrom = Infinity } = facts;
  if (users === 'waiting') return { type: 'waiting', job };
  if (users !== 'down' && users !== 'failing') return job === 'cache' ? findSpared(facts) : null;
  const isBack = isAllServed(facts) && unserved > 0 && (outageFrom ?? -Infinity) + unserved >= failingFrom;
  const cause = job === 'cache' ? overloadCauseOf(facts) : null;
  return { type: 'failing', job, isDown: users === 'down', isBack, cause };
}

/** Finds what a fault or an overload does to the application now. */
export const findAppTrouble: FactFinder<'app'> = (facts) => {
  const job = jobOf(facts);
  const data =
    job && facts.rate !== 0 && (findLeftBehind(facts, job) ?? findOldMaster(facts) ?? troubleOf(facts, job));
  return data ? { data, role: 'either' } : null;
};

/** Finds that the traffic was lowered since requests began to fail. */
function loweredTrafficOf({ notes, formerRate: from, rate: to = 0, failingFrom = 0 }: RunFacts) {
  const change = notes.findLast((note) => note.type === 'workloadChanged' && note.rate !== undefined);
  return from !== undefined && change && change.at >= failingFrom ? { lowered: { from, to } } : null;
}

/** Finds how the latest trouble has ended for the users, until the next action. */
export const findAppResult: FactFinder<'app'> = (facts) => {
  const { notes, users, failedAt = -1, failingFrom = 0, failedRequests: failed = 0 } = facts;
  const job = jobOf(facts);
  if (job && facts.isAtOrderLimit) return { data: { type: 'atLimit', job }, role: 'either' };
  if (!job || users !== 'served' || !isAllServed(facts)) return null;
  if (failedAt >= (historyOf(notes).actions.at(-1)?.at ?? 0)) {
    const lasted = failedAt - failingFrom;
    return { data: { type: 'recovered', job, failed, lasted, ...loweredTrafficOf(facts) }, role: 'either' };
  }
  const isUnharmed = situationOf(facts).reportsCost && failedAt < 0 && orderNewsOf(facts).length === 0;
  return isUnharmed && !facts.isDatabaseBusy ? { data: { type: 'unharmed', job }, role: 'detail' } : null;
};

/** Finds what the application does while the servers have nothing to report. */
export const findHealthyApp: FactFinder<'app'> = (facts) => {
  const job = jobOf(facts);
  const isCalm = job && facts.rate !== 0 && situationOf(facts).onlyDescribesWorld && isAllServed(facts);
  const isCluster = facts.run.config.deployment === 'cluster';
  return isCalm ? { data: { type: 'healthy', job, isCluster }, role: 'lead' } : null;
};

const orderNewsOf = (facts: RunFacts): OrderNews[] =>
  orderFates
    .map((fate) => ({ fate, count: facts[`${fate}Orders`] ?? 0, latest: facts[`${fate}Latest`] ?? 0 }))
    .filter(({ count }) => count > 0);

/** Finds the run's orders that are lost, doubled, or placed although they failed. They lead until the next fault. */
export const findOrders: FactFinder<'orders'> = (facts) => {
  const [first, ...others] = orderNewsOf(facts);
  if (!first) return null;
  const at =
    first.fate === 'placedAnyway'
      ? facts.failedAt
      : latestNoteOfType(facts.notes, 'ordersLost', 'ordersDoubled')?.at;
  const reason = first.fate === 'lost' ? orderLossReasonIn(facts.notes) : undefined;
  return {
    data: [{ ...first, reason }, ...others],
    role: (at ?? -1) >= incidentFrom(facts) ? 'either' : 'detail',
  };
};
