// What can be wrong with a deployment, as data: servers, slots and numbers, and the commands that fix it.
// Boundary: types only. The rules are beside it, the words in audit/texts.
import type { Obstacle } from '../verdict/copying';
import type { Recovery, ReplicaFiles, SentinelsTold } from '../verdict/recoveryData';
import type { Cli, CommandStep } from '../verdict/step';
import type { Migration } from '../read/parsers/migration';
import type { Symptom } from '../read/symptomTypes';
import type { Abstention, ManagedService, Names, Range, Refusal } from '../read/topology';

export type { Cli, CommandStep };

/** down: some keys are not served now, or writes are being lost. risk: the next fault does that. hint: worth knowing. */
export type Severity = 'down' | 'risk' | 'hint';

/**
 * Why the slots of a failed master are without service. With `suspected` and `soon` a replica should take over by itself, and
 * with `managed` the provider replaces it.
 */
export type Stuck = 'noReplica' | 'noMajority' | 'forbidden' | 'oldData' | 'suspected' | 'soon' | 'managed';

/** Why a replica protects no slots. */
export type Unfit = 'noMaster' | 'noSlots' | 'ofReplica';

/** `masters` have no other replica that can take over. */
interface Barred {
  readonly replicas: Names;
  readonly masters: Names;
}

/** Shards whose running servers are all on one host, or in one zone. */
export interface WholeShards {
  readonly shards: readonly { readonly master: string; readonly replicas: Names; readonly place: string }[];
}

/** Without this host or zone, `left` masters remain, and an election needs `needed`. */
export interface Majority {
  readonly place: string;
  readonly masters: Names;
  readonly left: number;
  readonly needed: number;
}

/** Each type of finding, with what its text needs. Names are those of servers; `replicas` are running ones. */
export interface FindingData {
  // A cluster's slots.
  readonly failedMaster: {
    readonly master: string;
    /** Empty if no text tells which they are. */
    readonly slots: readonly Range[];
    readonly replicas: Names;
    readonly why: Stuck;
    readonly recovery?: Recovery | null;
    readonly files?: ReplicaFiles;
    /** The master is known only by its id, and is at one of these. */
    readonly addresses?: Names;
    /** Even the best replica has never synced. */
    readonly mayBeEmpty?: true;
  };
  /** Other nodes hold the slots for an id that no process has any more. */
  readonly lostAddress: {
    readonly master: string;
    readonly slots: readonly Range[];
    readonly replicas: Names;
    readonly mayBeEmpty?: true;
    /** No replica runs, and these servers run alone with keys of the slots. */
    readonly holders?: Names;
    /** No replica runs, and these are down. */
    readonly down?: Names;
    /** The old id is flagged `fail`, too. */
    readonly isFailed?: true;
    /** Some nodes have forgotten the old id, so the replicas get no votes. */
    readonly isForgotten?: true;
  };
  /** redis-cli fixes slots only while all masters answer: `unreachable` do not. */
  readonly unownedSlots: {
    readonly slots: readonly Range[];
    readonly unreachable: Names;
    /** Running replicas of a forgotten master, which may have the keys. */
    readonly stranded?: Names;
    /** Other slots are half moved, and redis-cli would close them, too. */
    readonly hasOpenSlots?: true;
  };
  /** `loser` has the smaller config epoch, null if both have the same. */
  readonly twoOwners: {
    readonly slots: readonly Range[];
    readonly masters: readonly [string, string];
    readonly loser: string | null;
  };
  /** `gone`: no server has the id of the other side, or that one has lost its address. */
  readonly openSlots: {
    readonly slots: readonly Range[];
    readonly from: string;
    readonly to: string;
    readonly gone: boolean;
    readonly unreachable: Names;
    /** Running masters serve all slots, so `unreachable` need no promotion. */
    readonly areSlotless?: boolean;
    /** M8. The replicas of both sides have the marks, too. */
    readonly isReplicated?: true;
    /** The target has been replaced. `successor` has the keys that have moved; null while the old target is down. */
    readonly successor?: string | null;
    /** `to` began the move with another source, so clients do not find the keys that it has. stale: it ignores `from` as the owner. */
    readonly stranded?: 'missing' | 'stale';
    /** R27. The target may be unable to read what the source sends. The commands bring the keys of the first slot back. */
    readonly isUndone?: true;
    /** Further masters that may have keys of the slots. */
    readonly others?: Names;
    /** The masters whose keys the commands take away, other than the source. */
    readonly drained?: Names;
    /** The source no longer has the slots, and the commands only take marks away. */
    readonly isLeftover?: true;
    /** The commands move the keys of the first slot by hand. Then `name`, with this id, is made its owner. */
    readonly newOwner?: { readonly name: string; readonly id: string };
  };
  /** `isSourceTooOld`: its version has no atomic migration. */
  readonly slotMigration: Migration & { readonly isSourceTooOld?: true };

  // Masters and replicas.
  /** `neverSynced` may be empty servers, and are not among `replicas`. */
  readonly masterDown: {
    readonly master: string;
    readonly replicas: Names;
    readonly neverSynced: Names;
    readonly files?: ReplicaFiles;
    readonly recovery?: Recovery | null;
    /** A sentinel runs, but its version may refuse a late SENTINEL FAILOVER. */
    readonly cannotForce?: true;
    /** The former master, which was handing over to this one with FAILOVER. */
    readonly handsOver?: string;
  };
  /** `servers` run, and reach no majority of the masters. */
  readonly cutOff: { readonly servers: Names };
  /** Servers outside a cluster. */
  readonly twoMasters: {
    readonly masters: Names;
    /** These masters have no replica, and nothing suggests that they have the most keys. */
    readonly alone: Names;
    /** Of those whose keys a text counts. */
    readonly keyCounts?: readonly { readonly name: string; readonly keys: number }[];
    /** These masters may have keys, and running sentinels name another master. */
    readonly demoted?: Names;
    /** The one of `demoted` with the most keys, if it has more than the sentinels' master. */
    readonly fullest?: string;
  };
  readonly fewMasters: { readonly masters: Names };
  /** `down`: their replicas that do not run. `left`: masters that still have no replica after the commands. */
  readonly noReplica: {
    readonly masters: Names;
    readonly down: Names;
    readonly left: Names;
    /** Dead masters without slots, which they may have replaced. */
    readonly replaced?: Names;
    /** The old ids of servers that have a new one, and may run outside the cluster. */
    readonly oldIds?: Names;
    /** On Valkey, one that was importing a slot may raise its epoch when it starts. */
    readonly mayTakeBack?: true;
  };
  readonly unfitReplica: { readonly replica: string; readonly master: string | null; readonly why: Unfit };
  readonly noFailover: Barred;
  readonly priorityZero: Barred;
  /** `heirs`: those that sentinels would promote now, all the same. `areOlder`: they may be unable to read their masters' snapshots. */
  readonly unsynced: Barred & {
    readonly heirs?: Names;
    readonly areOlder?: true;
    readonly isCluster?: boolean;
  };
  /** `replica` has none of the keys of `master`, and can be elected. `isOlder`: it may be unable to read that master's snapshots. */
  readonly emptyReplica: { readonly replica: string; readonly master: string; readonly isOlder: boolean };
  /** A running master with few or no keys. `stopped` would copy it. */
  readonly emptySuccessor: { readonly master: string; readonly stopped: Names; readonly isCluster: boolean };
  /** `servers` could not copy `masters`. Without any, they are masters, and could not copy a successor. */
  readonly cannotCopy: {
    readonly servers: Names;
    readonly masters: Names;
    readonly why: Exclude<Obstacle, 'memory' | 'unknownVersion'>;
  };
  readonly outOfMemory: { readonly servers: Names; readonly areMasters: boolean };
  readonly refusesWrites: { readonly servers: Names; readonly cause: Refusal; readonly areMasters: boolean };
  /** As the verdicts of these names. */
  readonly reportedDown: { readonly symptom: Symptom };
  readonly unexplained: { readonly symptom: Symptom };
  readonly managed: { readonly service: ManagedService };

  // Hosts and zones.
  readonly sameHost: WholeShards;
  readonly sameZone: WholeShards;
  readonly hostMajority: Majority;
  readonly zoneMajority: Majority;
  /** Without this place, the shards of `masters` have fewer than `needed` replicas. */
  readonly replicasTogether: {
    readonly of: 'host' | 'zone';
    readonly place: string;
    readonly masters: Names;
    readonly needed: number;
  };

  // Single servers.
  readonly podDown: { readonly servers: Names };
  readonly suspected: { readonly servers: Names };
  /** redis-cli could not connect to their client ports. */
  readonly unconnected: { readonly servers: Names };
  readonly replicaDown: { readonly replicas: Names };
  readonly handshake: { readonly servers: Names };
  /** Known to the others, but without address and slots. */
  readonly leftover: { readonly servers: Names };
  /** Addresses at which a running server and a failed id without slots are listed. */
  readonly oldId: { readonly servers: Names };
  readonly emptyMaster: {
    readonly master: string;
    readonly runs: boolean;
    readonly isAlone?: true;
    readonly mayTakeBack?: true;
  };

  // Settings.
  readonly fewerThanMinReplicas: {
    readonly masters: Names;
    readonly needed: number;
    readonly running: number;
  };
  /** `heirs`: these replicas ask for `needed`, and their masters for fewer. */
  readonly noSpareReplica: { readonly masters: Names; readonly needed: number; readonly heirs?: Names };
  /** `servers` is left out if it holds for all. */
  readonly noPersistence: { readonly servers?: Names };
  readonly eviction: { readonly policy: string };
  readonly nodeTimeout: { readonly ms: number };
  /** `ageMs`: a replica whose data is older is not elected. null: any replica is. */
  readonly validityFactor: { readonly factor: number; readonly ageMs: number | null };
  readonly fullCoverage: object;
  readonly readsWhenDown: object;

  // Sentinels.
  /** Without commands if the majority is 1. */
  readonly quorum: { readonly quorum: number; readonly sentinels: number; readonly running: number };
  readonly noSentinels: { readonly master: string };
  readonly fewSentinels: { readonly sentinels: number };
  readonly evenSentinels: { readonly sentinels: number };
  /** `master` is null if it runs elsewhere. Without this place, `left` sentinels run, and a failover needs `needed`. */
  readonly sentinelsTogether: {
    readonly of: 'host' | 'zone';
    readonly place: string;
    readonly master: string | null;
    readonly together: number;
    readonly left: number;
    readonly needed: number;
  };
  readonly sentinelDown: { readonly sentinels: Names; readonly left: number; readonly needed: number };
  readonly sentinelAbstains: {
    readonly sentinels: Names;
    readonly why: Abstention;
    readonly left: number;
    readonly needed: number;
  };
  readonly sentinelsDiffer: {
    readonly what: 'master' | 'quorum' | 'down-after-milliseconds';
    readonly values: Names;
  };
  /** `master` runs, and the sentinels flag it as down. */
  readonly masterUnreached: { readonly master: string };
  readonly sentinelsOnCluster: { readonly nodes: Names };
  readonly downAfter: { readonly ms: number };
}

/** The texts do not show that the replica to promote has data, and the most of these running `replicas`. */
export interface PromotionCheck {
  readonly command: string;
  readonly replicas: Names;
  /** All are known to have no keys, so there is nothing to ask. */
  readonly areEmpty: boolean;
  /** The dump.rdb of these replicas may be a full copy that they could not read. */
  readonly mayHoldCopy?: Names;
  readonly masterOffset: number | null;
  /** Too few masters run for the command to work. */
  readonly needsVotes: boolean;
}

export type FindingType = keyof FindingData;

export type Finding<Type extends FindingType = FindingType> = {
  [T in Type]: {
    readonly type: T;
    readonly severity: Severity;
    /**
     * The commands fit the deployment as it was read: after one finding is fixed, read again. Empty if no command fixes it without harm;
     * the text then says what to do.
     */
    readonly commands: readonly CommandStep[];
    /** The provider in whose console this is fixed. The finding has no commands then. */
    readonly provider?: ManagedService;
    /** The remedy must wait until nothing is failing. The finding has no commands then. */
    readonly isDeferred?: true;
    /** The same, until the last copy of the data is safe. */
    readonly awaitsLastCopy?: true;
    /** The same, until an atomic slot migration has ended. */
    readonly awaitsMigration?: true;
    /** The same, until these servers are known not to be older than their masters. */
    readonly awaitsUpgrade?: Names;
    /** The remedy adds or attaches a server, or moves slots, and the versions differ. */
    readonly isMixed?: true;
    /** The client that its texts name, if it is not redis-cli. */
    readonly cli?: Cli;
    /** Of a dead master, if a sentinel has told its version. */
    readonly sentinelsTold?: SentinelsTold;
    /** The commands only ask; the promotion depends on the answers. */
    readonly check?: PromotionCheck;
  } & FindingData[T];
}[Type];

export type LostMaster = Finding<'failedMaster' | 'lostAddress' | 'masterDown'>;
