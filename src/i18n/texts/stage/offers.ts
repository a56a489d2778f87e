// The shape of a language's texts for offers: the actions that make sense now, each named by a verb.
// Boundary: types only. offers/available/offers.ts says which offers there are, and when.
import type { Version } from '../../../engine/versions/index.ts';

/** The offers that only menus have. They are never suggested. */
export type MenuOfferKind =
  | 'keepAof'
  | 'slowLink'
  | 'lossyLink'
  | 'cutLink'
  | 'cutClient'
  | 'cutShard'
  | 'killShard'
  | 'unplugAll'
  | 'chaos'
  | 'job'
  | 'hotKey'
  | 'readFrom'
  | 'valueSize'
  | 'snapshot'
  | 'moveSlots'
  | 'newReplica'
  | 'newMaster'
  | 'newSentinels'
  | 'makeCluster'
  | 'scaleIn'
  | 'newClient'
  | 'changeVersion';

export type OfferKind =
  | MenuOfferKind
  // A process and its machine.
  | 'kill'
  | 'restart'
  | 'restartEmpty'
  | 'restartAs'
  | 'freeze'
  | 'thaw'
  | 'cutOff'
  | 'heal'
  | 'unplug'
  | 'processor'
  | 'stallDisk'
  // Who is a master, and who copies whom.
  | 'promote'
  | 'promoteUnasked'
  | 'promoteUnvoted'
  | 'detach'
  | 'follow'
  | 'replace'
  | 'repoint'
  // Members of a cluster, and their slots.
  | 'join'
  | 'joinAsReplica'
  | 'meet'
  | 'fill'
  | 'addReplica'
  | 'empty'
  | 'remove'
  | 'forget'
  | 'shutDown'
  | 'resetSentinel'
  // What a server promises.
  | 'wait'
  | 'guard'
  | 'memory'
  // Repairs of one cause.
  | 'healLink'
  | 'restoreLink'
  | 'moveBack'
  | 'reboot'
  | 'unlock'
  | 'masterauth'
  | 'upgrade'
  | 'unpause'
  | 'abortFailover'
  | 'priority'
  | 'monitor'
  | 'create'
  | 'meetAll'
  | 'assign'
  | 'closeSlots'
  | 'finishMove'
  // Load and memory.
  | 'faster'
  | 'larger'
  | 'readReplicas'
  | 'scaleOut'
  | 'split'
  | 'moreTraffic'
  | 'moreData'
  | 'overload'
  | 'fillMemory'
  // The application and its client.
  | 'lessTraffic'
  | 'followMaster'
  | 'loseReplies'
  // The whole.
  | 'healAll'
  | 'add'
  | 'rebalance'
  | 'repair';

export const offerGroups = ['process', 'role', 'members', 'promises', 'machine'] as const;
export type OfferGroup = (typeof offerGroups)[number];

/** The values in the text of an offer. */
export interface OfferValues {
  /** A node or a zone; empty for an offer about the whole world. */
  readonly who: string;
  /** The second process of the offer, or the name of a version or a job; empty if there is none. */
  readonly whom: string;
  /** µs, bytes, servers or requests a second, depending on the kind. */
  readonly amount: number;
  /** The server starts as this version, which is another than it has. */
  readonly version?: Version;
}

export interface OfferTexts {
  readonly names: Readonly<Record<OfferKind, (offered: OfferValues) => string>>;
  /** The name of a suggestion, with the warning that it may lose data. */
  readonly costly: (name: string) => string;
  /** Like `costly`, for a warning that holds in only one of two compared worlds, A or B. */
  readonly costlyIn: (name: string, world: string) => string;
  /** The name of an offer, with the warning that it may stop writes, and perhaps lose data too. */
  readonly stopping: (name: string, mayLoseData: boolean) => string;
  /** The name of an offer that restarts the servers, with the warning of that outage. */
  readonly interrupting: (name: string) => string;
  readonly groups: Readonly<Record<OfferGroup | 'faults', string>>;
  /** The accessible name of a node's menu. */
  readonly menu: (node: string) => string;
  /** The notice above the offers while a requirepass keeps the page out. */
  readonly noPassword: string;
  /** The last entry of a menu, which opens the list of all other actions. */
  readonly more: string;
  /** The first entry of that list, which returns to the menu. */
  readonly back: string;
  /** The offer of a write with WAIT after it. */
  readonly wait: {
    readonly title: string;
    readonly replicas: string;
    readonly timeout: string;
    readonly range: (least: number, most: number) => string;
  };
}
