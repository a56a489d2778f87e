// The part of a node's view from which labels and offers are chosen. Boundary: types only; relations.ts fills them in.
import type { Version } from '../../versions';

export type Range = readonly [first: number, last: number];

/** How a process stands to the others, and to a person who wants to command it. */
export interface Relations {
  /** A replica of it was promoted, and it has not taken another role since. */
  readonly replaced: boolean;
  /** Whether this replica's master has ended at least once since it was told to copy it. */
  readonly outlivedMaster: boolean;
  /** N19. Its first address, if it has another one now; and whether a running peer still looks for it at an old one. */
  readonly movedFrom: { readonly ip: string; readonly port: number } | null;
  readonly addressUnknown: boolean;
  /** In a cluster, the first few of those peers. */
  readonly unawarePeers: readonly string[];
  /** The processes to which its link is much slower, or loses much more, than the usual one. */
  readonly slowTo: readonly string[];
  /** The first few processes that it can reach again, but to which TCP has not sent what it holds yet. */
  readonly resendsTo: readonly string[];
  /** How many connections of real programs wait for its answer, while it is frozen or cut off from them, or TCP has yet to resend. */
  readonly stalledConnections: number;
  /**
   * How many open connections of real programs have had their last write answered with READONLY by this
   * replica.
   */
  readonly refusedConnections: number;
  /** redis-cli --cluster is at work on its cluster. */
  readonly operated: boolean;
  /** A shell has yet to run a command that stops, starts or promotes some server. */
  readonly scripted: boolean;
  /** Whether this sentinel's auth-pass differs from its master's requirepass. */
  readonly lacksAuthPass: boolean;
  /** Its machine has no power, so a connection to it is not even refused. */
  readonly dark: boolean;
  /** Whether it turns new connections away, by requirepass or maxclients. */
  readonly locked: boolean;
  /** Whether it has a requirepass. */
  readonly hasPassword: boolean;
  /** Whether this replica has no link, and its masterauth differs from its master's requirepass. */
  readonly wrongPassword: boolean;
  /** With `wrongPassword`, that requirepass. */
  readonly masterPassword: string;
  /**
   * Whether it could not read a full copy, and has had no link since. Its dump.rdb has writes that its memory
   * lacks.
   */
  readonly refusedCopy: boolean;
  /** The version that could read the data file or full copy that this server could not. */
  readonly neededVersion: Version | null;
  /** The versions that would not start with this dead server's configuration file. */
  readonly barredVersions: readonly Version[];
  /**
   * Whether it has acknowledged writes that no other master has. Not set for a cluster's master, or a
   * promoted master's replica.
   */
  readonly hasLastCopy: boolean;
  /**
   * Whether this second master should stay instead of the one that clients use, as a rule because it has more
   * writes.
   */
  readonly outweighsEndpoint: boolean;
  /** The servers of its shard that have acknowledged writes that it lacks. A replica that keeps up always names its master. */
  readonly lacksWritesOf: readonly string[];
  /** A replica whose append-only file is about to be rewritten, and has data that will then be gone. */
  readonly rewritesLastCopy: boolean;
  /** Acknowledged writes that their master no longer has are on their way to it. It drops them if it leaves that master. */
  readonly awaitsWrites: boolean;
  /** Its replica-priority. Sentinels prefer the lowest, and never promote a replica with 0. */
  readonly priority: number;
  /** The master that this dead server's redis.conf names. */
  readonly startsAsReplicaOf: string | null;
  /** A pause holds back writes, and lets reads through. */
  readonly pausesOnlyWrites: boolean;
  /** The slots that this replica's table gives its master, if that master's node ID no longer exists. */
  readonly orphanedSlots: readonly Range[];
  /** Whether it would run a person's command now. */
  readonly takesCommands: boolean;
  /** Whether it is frozen, and will run a command that changes its role when it thaws. */
  readonly roleChangeWaits: boolean;
  /** Whether it takes part in a CLUSTER FAILOVER, or carries out a SENTINEL FAILOVER. */
  readonly manualFailover: boolean;
  /** Its FAILOVER is not over, although it may be a replica already. */
  readonly handsOver: boolean;
  /** Without a cluster: its share of the workload's writes and of those just typed. Null if that cannot be known. */
  readonly writers: 'all' | 'some' | 'none' | null;
  /** D8. Whether it is dead, and its child still writes dump.rdb. A start now would load the older file. */
  readonly childStillSaves: boolean;
  /** Without a cluster: some client takes it for the master, or awaits an answer that may still name it. */
  readonly isRemembered: boolean;
  /** Q8. The replica that this sentinel would choose now. */
  readonly wouldPromote: string | null;
  /** The first few members of the cluster that this node does not know, if it knows others. */
  readonly lacks: readonly string[];
  /** Heartbeats still spread a CLUSTER FORGET of it, so a node that meets it forgets it again. */
  readonly isBanned: boolean;
  /** Whether it knows no other node, but is still in a member's table, as after CLUSTER RESET. */
  readonly stillListed: boolean;
  /** The node has slots by its own table only, and neither it nor the cluster knows the other. It may be dead. */
  readonly isSeparate: boolean;
  /** Its table has a master whose id no node has any more, as after a restart with an empty disk. */
  readonly listsLostMaster: boolean;
  /** Its table has a lost id at the address of a running node, and it has not noticed yet that another node answers there. */
  readonly listsStaleId: boolean;
  /** The slots without an owner in its own table, and those that it migrates or imports. */
  readonly freeSlots: readonly Range[];
  readonly migrating: readonly number[];
  readonly importing: readonly number[];
  /**
   * Whether it has lost each slot that it migrates before the keys had moved. Only its replicas still have
   * these keys.
   */
  readonly hasLeftKeys: boolean;
  /** The keys that this running master has of another's slot, and that no client finds. */
  readonly stranded: StrandedSlotKeys | null;
  /**
   * Whether this master has keys of an open or unowned slot, which `--cluster fix` may delete or leave
   * behind.
   */
  readonly mayLoseKeysToFix: boolean;
  /** Whether this cluster replica's data are too old for an election. */
  readonly isTooOld: boolean;
  /**
   * Whether this replica, whose data are too old, could stand for election with a copy from its failed
   * master, if that returned now.
   */
  readonly standsOnceCopied: boolean;
  /**
   * The first few nodes that this dead or frozen node calls failed, and suspect, in its table or its unread
   * packets.
   */
  readonly heldFailed: readonly string[];
  readonly heldSuspect: readonly string[];
  /** Its table gives every slot to the owner that the ring shows. */
  readonly agrees: boolean;
  /**
   * E5, E6. Whether this replica must wait for an election: its role, its last election or the last vote
   * about its master is too recent. Or it is about to wait for one by itself.
   */
  readonly mustWait: boolean;
  /** S25. The master without a replica to which this replica, or another spare one, is about to migrate. */
  readonly spareFor: string | null;
}

/** An atomic slot migration, as one of its ends believes it to be. */
export interface MigrationView {
  readonly end: 'source' | 'target';
  /** The node at the other end. */
  readonly peer: string;
  readonly slots: readonly (readonly [first: number, last: number])[];
  /** `retrying`: it has failed at this target, which tries again. */
  readonly step: 'starting' | 'copying' | 'paused' | 'retrying';
  /** At the source: the part of the snapshot that is written, from 0 to 1 in hundredths. */
  readonly share: number;
}

interface StrandedSlotKeys {
  readonly slot: number;
  readonly owner: string;
  /** How many of the keys the owner lacks. */
  readonly keys: number;
  /** Some other key of the slot is on both. */
  readonly hasTwins: boolean;
}
