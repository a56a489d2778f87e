// What each offer promises: a test of the engine's state that must come true after it is pressed.
import { ownerOf, SLOTS } from '../../../../src/engine/cluster/slots.ts';
import type { Note, Simulation } from '../../../../src/engine/index.ts';
import { addressOf, knows } from '../../../../src/engine/cluster/table.ts';
import { memoryUse } from '../../../../src/engine/server/index.ts';
import { queuedFor, workloadIn } from '../../../../src/engine/client/observe.ts';
import { pathBetween } from '../../../../src/engine/kernel/paths.ts';
import { zoneOf } from '../../../../src/engine/world/zones.ts';
import type { MenuOfferKind, OfferKind } from '../../../../src/i18n/texts/stage/offers.ts';
import type { Offer } from '../../../../src/offers/actions/offer.ts';
import type { Truth } from '../labels/truth.ts';
import { isVersionOf } from '../labels/version.ts';
import { openMarks } from '../../availability/openMarks.ts';

export interface TruthAfterOffer extends Truth {
  readonly before: Truth;
  readonly simulation: Simulation;
  /** Since the press. */
  readonly notes: readonly Note[];
  /** Whether to wait until all slots have moved, or only for the first ones. */
  readonly toTheEnd: boolean;
}
export type Outcome = (offer: Offer, after: TruthAfterOffer) => boolean;

const meant = (who: string, { nodeNames, simulation }: TruthAfterOffer): string[] =>
  nodeNames.filter((name) => who === '*' || name === who || zoneOf(simulation.config, name) === who);
const pairs = (who: string, after: TruthAfterOffer) =>
  meant(who, after).flatMap((a) =>
    [...after.nodeNames, ...after.named('workload')]
      .filter((b) => !meant(who, after).includes(b))
      .map((b) => after.isApart(a, b)),
  );
const status =
  (wanted: string): Outcome =>
  ({ who }, after) =>
    meant(who, after).every((name) => after.process(name).status === wanted);
const noted =
  (type: Note['type']): Outcome =>
  (_, { notes }) =>
    notes.some((note) => note.type === type);
const all =
  (...outcomes: Outcome[]): Outcome =>
  (offer, after) =>
    outcomes.every((each) => each(offer, after));
const slotCount = (name: string, truth: Truth): number =>
  truth.slots(name).reduce((sum, [first, last]) => sum + last - first + 1, 0);
const isKnownTo = (by: string, name: string, truth: Truth): boolean =>
  knows(truth.cluster(by).table, truth.cluster(name).id);
/** Whether a node owns a slot that it did not own before. It may have lost others meanwhile. */
function hasGainedSlot(name: string, after: Truth, before: Truth): boolean {
  const now = after.cluster(name);
  const then = before.cluster(name);
  const slots = Array.from({ length: SLOTS }, (_, slot) => slot);
  return slots.some(
    (slot) => ownerOf(now.ownership, slot) === now.id && ownerOf(then.ownership, slot) !== then.id,
  );
}
const running = (truth: Truth): string[] => truth.named('node').filter(truth.isUp);

const isDetached: Outcome = ({ who }, { server }) => server(who).master === null;
/** "The master" is the one that owns the keys, not just any master. */
const isTheMaster = all(isDetached, ({ who }, after) =>
  after.slotted ? slotCount(who, after) > 0 : after.simulation.survey().ring[0]?.owner === who,
);
const follows: Outcome = ({ who, whom }, { masterOf }) => masterOf(who) === whom;
const isDone: Outcome = (_, { notes }) => notes.some((note) => note.type === 'operatorDone' && note.ok);
const isForgotten: Outcome = ({ who }, after) =>
  running(after).every((by) => by === who || !isKnownTo(by, who, after));
const isOpen: Outcome = ({ who }, { server }) =>
  server(who).parameters.requirepass === '' && server(who).parameters.maxclients > 1000;

/** Pairs of which one has the other's present address. */
const acquaintances = (truth: Truth): number =>
  running(truth).flatMap((by) =>
    running(truth).filter(
      (name) =>
        isKnownTo(by, name, truth) &&
        addressOf(truth.cluster(by).table, truth.cluster(name).id) === truth.cluster(name).address,
    ),
  ).length;

function spread(truth: Truth): number {
  const masters = running(truth).filter(
    (name) => truth.server(name).master === null && truth.cluster(name).table.members.ids.length > 1,
  );
  return masters.reduce((sum, name) => sum + Math.abs(slotCount(name, truth) - 16_384 / masters.length), 0);
}

export const outcomes: { readonly [Kind in Exclude<OfferKind, MenuOfferKind>]: Outcome } = {
  kill: status('dead'),
  unplug: all(status('dead'), noted('unplugged')),
  restart: ({ who }, after) => meant(who, after).every((name) => after.process(name).status !== 'dead'),
  restartEmpty: all(status('up'), (_, { notes }) =>
    notes.some((note) => note.type === 'restarted' && note.disk === 'empty'),
  ),
  restartAs: all(noted('restarted'), ({ who, whom }, after) => isVersionOf(after.process(who), whom)),
  freeze: status('frozen'),
  thaw: noted('thawed'),
  cutOff: ({ who }, after) => !pairs(who, after).includes(false),
  heal: ({ who }, after) => !pairs(who, after).includes(true),
  healLink: ({ who, whom }, { isApart, before }) => before.isApart(who, whom) && !isApart(who, whom),
  healAll: (_, { state, before }) => before.state.paths.cuts.size > 0 && state.paths.cuts.size === 0,
  restoreLink({ who, whom }, { state: { paths, processes }, process }) {
    const { latency, loss } = pathBetween(
      paths,
      processes.indexOf(process(who)),
      processes.indexOf(process(whom)),
    );
    return latency === paths.usual.latency && loss === paths.usual.loss;
  },
  processor: ({ who, amount }, { server }) => server(who).serviceTime.command === amount,
  stallDisk: ({ who, amount }, { server, before }) =>
    server(who).persistence.stalledUntil >= before.state.now + amount,
  moveBack: all(
    status('up'),
    ({ who }, { process, before }) => before.at(process(who).addresses.client) === null,
  ),
  reboot: all(status('up'), isOpen),
  unlock: isOpen,
  upgrade: all(status('up'), ({ who, version }, { server }) => server(who).version === version),
  masterauth: ({ who, whom }, { server, before }) =>
    server(who).parameters.masterauth === server(whom).parameters.requirepass &&
    server(who).parameters.masterauth !== before.server(who).parameters.masterauth,
  priority: ({ who }, { server }) => server(who).parameters['replica-priority'] > 0,
  unpause: ({ who }, { server, before }) => server(who).pauses.size < before.server(who).pauses.size,
  abortFailover: all(isDetached, noted('failoverAborted')),
  promote: isTheMaster,
  promoteUnasked: isTheMaster,
  promoteUnvoted: isTheMaster,
  // A sentinel may undo these two at once, so the note counts too.
  detach: ({ who }, { notes }) =>
    notes.some(({ type, process }) => type === 'becameMaster' && process === who),
  follow: (offer, after) =>
    follows(offer, after) ||
    after.notes.some(
      (note) => note.type === 'becameReplica' && note.process === offer.who && note.master === offer.whom,
    ),
  replace: noted('+promoted-slave'),
  repoint: all(isDetached, ({ who }, { state: { endpoint }, at }) => !!endpoint && at(endpoint) === who),
  monitor: ({ who, whom }, { group, at }) => at(group(who)?.address ?? { ip: '', port: 0 }) === whom,
  join: all(isDone, ({ who }, after) =>
    running(after).some((by) => by !== who && isKnownTo(by, who, after) && isKnownTo(who, by, after)),
  ),
  joinAsReplica: all(isDone, follows),
  meet: ({ who, whom }, after) => isKnownTo(who, whom, after) && isKnownTo(whom, who, after),
  create: (_, after) => acquaintances(after) > acquaintances(after.before),
  meetAll: (_, after) => acquaintances(after) > acquaintances(after.before),
  assign: ({ who }, after) =>
    hasGainedSlot(who, after, after.before) &&
    after.simulation.survey().ring.every(({ blocker }) => blocker?.cause !== 'noOwner'),
  finishMove: all(
    isDone,
    ({ who, amount }, { cluster }) => ownerOf(cluster(who).ownership, amount) === cluster(who).id,
  ),
  closeSlots: ({ who }, { cluster }) => cluster(who).migrating.size + cluster(who).importing.size === 0,
  addReplica: (offer, after) => outcomes.add(offer, after),
  fill: ({ who }, after) => slotCount(who, after) > 0,
  empty: ({ who }, after) => slotCount(who, after) < (after.toTheEnd ? 1 : slotCount(who, after.before)),
  rebalance: (_, after) =>
    spread(after) < (after.toTheEnd ? running(after).length : spread(after.before) - 1),
  remove: all(isDone, isForgotten),
  forget: isForgotten,
  shutDown: all(status('dead'), noted('exited')),
  resetSentinel: ({ who }, { group, before }) => {
    const known = group(who)?.replicas.size ?? Infinity;
    return known < (before.group(who)?.replicas.size ?? 0);
  },
  repair: all(isDone, (_, after) =>
    running(after).every((name) => openMarks(after.cluster(name)).migrating.size === 0),
  ),
  wait: (_, { notes }) => notes.some((note) => note.type === 'reply' && note.reply.type === 'integer'),
  guard: ({ who, amount }, { server }) => server(who).parameters['min-replicas-to-write'] === amount,
  memory: ({ who, amount }, { server }) => server(who).parameters.maxmemory === amount,
  faster: ({ who }, { server, before }) =>
    server(who).serviceTime.command === Math.ceil(before.server(who).serviceTime.command / 2),
  larger: ({ who }, { server, before }) =>
    server(who).parameters.maxmemory === 2 * before.server(who).parameters.maxmemory,
  readReplicas: ({ who }, { nodeNames, masterOf, state, server }) =>
    workloadIn(state)?.readFrom === 'any' &&
    nodeNames.some((name) => masterOf(name) === who && server(name).master?.state === 'connected'),
  scaleOut: ({ whom }, after) => slotCount(whom, after) > 0,
  split: isDone,
  moreTraffic: ({ amount }, { state, before }) =>
    workloadIn(state)?.workload?.rate === (amount || 2 * (workloadIn(before.state)?.workload?.rate ?? 0)),
  lessTraffic({ amount }, { state, before }) {
    const [now, then] = [state, before.state].map((each) => workloadIn(each)?.workload);
    return !!now && !!then && now.rate === amount && amount < Math.min(then.rate, now.databaseRate);
  },
  followMaster: ({ whom }, { state, simulation }) =>
    workloadIn(state)?.isFixed === false &&
    simulation.survey().ring.some(({ owner, blocker }) => owner === whom && (blocker?.node ?? whom) === whom),
  loseReplies: ({ who }, { simulation }) =>
    simulation
      .survey()
      .cuts.some(({ from, to, oneWay }) => oneWay && from.includes(who) && to.includes('w1')),
  overload: ({ who }, { state, process }) =>
    queuedFor(workloadIn(state), process(who).addresses.client).length > 20,
  fillMemory: ({ who }, { server }) =>
    server(who).statistics.evictedKeys > 0 || memoryUse(server(who)).total > server(who).parameters.maxmemory,
  moreData: (_, { state, before }) =>
    workloadIn(state)?.workload?.keys === 2 * (workloadIn(before.state)?.workload?.keys ?? 0),
  add: (_, { nodeNames, before }) => nodeNames.length === before.nodeNames.length + 1,
};
