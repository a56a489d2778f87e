// The traits of each kind of offer: where the page lists it, and how dangerous it is. Pure.
// Boundary: offers.ts decides when an offer is made, and safety.ts whether it is safe at that moment.
import type { OfferGroup, OfferKind } from '../../i18n/texts/stage/offers.ts';

interface OfferTraits {
  readonly group: OfferGroup;
  /**
   * How often a user wants this kind of offer, which decides its order. A node's menu shows `first` (repairs)
   * and `often` after its faults. Lists put the kinds with a value in the order of `offerKinds`, and the others last.
   */
  readonly wanted?: 'first' | 'often' | 'seldom';
  /** The offer destroys the data in memory, or all data. Its button is red. */
  readonly isGrave?: true;
  /** The offer does harm on purpose, and its name says so. It needs no warning. */
  readonly isFault?: true;
  /** The offer changes no role, no vote and no link between members. */
  readonly isInert?: true;
  /**
   * The offer changes the load or relieves it. It is only a suggestion, and is withheld until the last change
   * of load has shown its effect.
   */
  readonly isAboutLoad?: true;
}

/** The traits of each kind of offer. The order of the rows is the order in lists (`offerRankOf`). */
export const offerKinds: Readonly<Record<OfferKind, OfferTraits>> = {
  restart: { group: 'process', wanted: 'first' },
  thaw: { group: 'process', wanted: 'first' },
  heal: { group: 'process', wanted: 'first' },
  healLink: { group: 'process', wanted: 'first' },
  healAll: { group: 'process', wanted: 'first' },
  unpause: { group: 'process', wanted: 'first' },
  abortFailover: { group: 'process', wanted: 'first' },
  masterauth: { group: 'process', wanted: 'first' },
  upgrade: { group: 'process', wanted: 'first' },
  priority: { group: 'process', wanted: 'first' },
  monitor: { group: 'role', wanted: 'first' },
  repoint: { group: 'role', wanted: 'often' },
  join: { group: 'members', wanted: 'often' },
  joinAsReplica: { group: 'members', wanted: 'often' },
  kill: { group: 'process', wanted: 'seldom', isGrave: true, isFault: true, isInert: true },
  replace: { group: 'role', wanted: 'often' },
  promote: { group: 'role', wanted: 'often' },
  freeze: { group: 'process', wanted: 'seldom' },
  cutOff: { group: 'process', wanted: 'seldom', isFault: true },
  follow: { group: 'role', wanted: 'often' },
  empty: { group: 'members', wanted: 'seldom' },
  remove: { group: 'members', wanted: 'seldom' },
  promoteUnasked: { group: 'role', wanted: 'seldom' },
  promoteUnvoted: { group: 'role', wanted: 'seldom' },
  detach: { group: 'role', wanted: 'seldom' },
  add: { group: 'members', wanted: 'seldom', isInert: true },
  rebalance: { group: 'members', wanted: 'seldom' },
  repair: { group: 'members', wanted: 'seldom' },
  restartAs: { group: 'process' },
  changeVersion: { group: 'process' },
  restoreLink: { group: 'process' },
  unlock: { group: 'process' },
  meet: { group: 'members' },
  fill: { group: 'members' },
  addReplica: { group: 'members', isInert: true },
  forget: { group: 'members' },
  shutDown: { group: 'members' },
  resetSentinel: { group: 'members' },
  create: { group: 'members' },
  meetAll: { group: 'members' },
  assign: { group: 'members' },
  closeSlots: { group: 'members' },
  finishMove: { group: 'members' },
  wait: { group: 'promises', isInert: true },
  guard: { group: 'promises' },
  keepAof: { group: 'promises', isInert: true },
  memory: { group: 'promises' },
  unplug: { group: 'process', isGrave: true, isFault: true },
  restartEmpty: { group: 'process', isGrave: true },
  processor: { group: 'machine' },
  faster: { group: 'machine', isInert: true, isAboutLoad: true },
  larger: { group: 'machine', isAboutLoad: true },
  readReplicas: { group: 'members', isInert: true, isAboutLoad: true },
  scaleOut: { group: 'members', isAboutLoad: true },
  split: { group: 'members', isInert: true, isAboutLoad: true },
  moreTraffic: { group: 'machine', isInert: true, isAboutLoad: true },
  moreData: { group: 'machine', isInert: true, isAboutLoad: true },
  lessTraffic: { group: 'machine', isInert: true, isAboutLoad: true },
  followMaster: { group: 'role', isInert: true },
  loseReplies: { group: 'process', isFault: true },
  job: { group: 'machine', isInert: true },
  overload: { group: 'machine', isFault: true, isAboutLoad: true },
  fillMemory: { group: 'machine', isFault: true, isAboutLoad: true },
  stallDisk: { group: 'machine', isFault: true },
  moveBack: { group: 'machine', isGrave: true },
  reboot: { group: 'machine', isGrave: true },
  slowLink: { group: 'machine', isFault: true },
  lossyLink: { group: 'machine', isFault: true },
  cutLink: { group: 'machine', isFault: true },
  cutClient: { group: 'machine', isFault: true },
  cutShard: { group: 'machine', isFault: true },
  killShard: { group: 'machine', isFault: true, isGrave: true },
  unplugAll: { group: 'machine', isFault: true, isGrave: true },
  chaos: { group: 'machine', isFault: true },
  hotKey: { group: 'machine', isInert: true },
  readFrom: { group: 'machine', isInert: true },
  valueSize: { group: 'machine', isInert: true },
  snapshot: { group: 'machine', isInert: true },
  moveSlots: { group: 'members' },
  newReplica: { group: 'members', isInert: true },
  newMaster: { group: 'members' },
  newSentinels: { group: 'members', isInert: true },
  makeCluster: { group: 'members', isInert: true },
  scaleIn: { group: 'members' },
  newClient: { group: 'machine', isInert: true },
};

const KIND_ORDER = Object.keys(offerKinds);

/** Returns the position at which a kind of offer sorts in lists, lowest first. */
export const offerRankOf = (kind: OfferKind): number =>
  offerKinds[kind].wanted ? KIND_ORDER.indexOf(kind) : KIND_ORDER.length;
