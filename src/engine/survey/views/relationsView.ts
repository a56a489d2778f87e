// The part of a node's view from which labels and offers are chosen. Boundary: types only; relations.ts fills them in.
import type { Version } from '../../versions/index.ts';

export type Range = readonly [first: number, last: number];

/**
 * Facts about a server or sentinel from which labels and offers are chosen: how it relates to the other
 * processes, and whether it would take a person's command.
 */
export interface Relations {
  /** Whether another server was promoted in this master's place, and it has not taken another role since. */
  readonly replaced: boolean;
  /** Set for a replica that was once a master, and was replaced. */
  readonly wasMaster?: true;
  /** Whether this master was a replica before. */
  readonly wasReplica?: true;
  /** Whether this replica's master has ended at least once since it was told to copy it. */
  readonly outlivedMaster: boolean;
  /** N19. Its first address, if it has restarted at another one. Otherwise null. */
  readonly movedFrom: { readonly ip: string; readonly port: number } | null;
  /** N19. Whether a running peer still looks for it at an old address. */
  readonly addressUnknown: boolean;
  /** In a cluster: the names of the first few running nodes that still have an old address for it. */
  readonly unawarePeers: readonly string[];
  /** The names of the processes to which its link is much slower, or loses much more, than the usual link. */
  readonly slowTo: readonly string[];
  /** The details of those links, if any. `delay` is in µs, and null for a link that only loses packets. */
  readonly slowLinks?: readonly {
    readonly to: string;
    readonly delay: number | null;
    readonly loss: number;
  }[];
  /**
   * The names of the first few processes that it can reach again, but to which TCP has yet to retransmit
   * data.
   */
  readonly resendsTo: readonly string[];
  /** How many connections of real programs wait for its answer, while it is frozen or cut off from them, or TCP has yet to resend. */
  readonly stalledConnections: number;
  /**
   * How many open connections of real programs have had their last write answered with READONLY by this
   * replica.
   */
  readonly refusedConnections: number;
  /** Whether a `redis-cli --cluster` is running anywhere in the world. */
  readonly operated: boolean;
  /** Whether a shell has yet to run a command that stops, starts or promotes some server. */
  readonly scripted: boolean;
  /** Whether it is shutting down, or runs and has yet to answer a command such as CONFIG or CLUSTER. */
  readonly isUnsettled: boolean;
  /** Whether this sentinel's auth-pass differs from its master's requirepass. */
  readonly lacksAuthPass: boolean;
  /** Whether its machine has no power, so that a connection to it is not even refused. */
  readonly dark: boolean;
  /** Whether it turns new connections away, by requirepass or maxclients. */
  readonly locked: boolean;
  /** Whether it has a requirepass. */
  readonly hasPassword: boolean;
  /** Whether this replica has no link, and its masterauth differs from its master's requirepass. */
  readonly wrongPassword: boolean;
  /** The requirepass of this replica's master if `wrongPassword` is set, or else empty. */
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
  /**
   * The names of the servers of its shard that have acknowledged writes which it lacks. A replica that keeps
   * up always names its master.
   */
  readonly lacksWritesOf: readonly string[];
  /**
   * Whether this replica's append-only file is about to be rewritten, and holds the last copy of some data.
   */
  readonly rewritesLastCopy: boolean;
  /**
   * Whether acknowledged writes that their master no longer has are on their way to this replica. It drops
   * them if it leaves that master.
   */
  readonly awaitsWrites: boolean;
  /** Whether a full copy that is already on its way will replace the last copy of some data on this replica. */
  readonly isBeingOverwritten: boolean;
  /** Its replica-priority. Sentinels prefer the lowest, and never promote a replica with 0. */
  readonly priority: number;
  /** Set if it has replica-read-only no, whatever its role is now. */
  readonly isWritableAsReplica?: true;
  /** The name of the master that this dead server's redis.conf makes it replicate. Otherwise null. */
  readonly startsAsReplicaOf: string | null;
  /** Whether the server is paused for writes only, and still answers reads. */
  readonly pausesOnlyWrites: boolean;
  /** The slots that this replica's table gives its master, if that master's node ID no longer exists. */
  readonly orphanedSlots: readonly Range[];
  /** Whether it would run a person's command now. */
  readonly takesCommands: boolean;
  /** Whether it is frozen, and will run a command that changes its role when it thaws. */
  readonly roleChangeWaits: boolean;
  /** Whether it takes part in a CLUSTER FAILOVER, or carries out a SENTINEL FAILOVER. */
  readonly manualFailover: boolean;
  /**
   * Whether a FAILOVER command that this server has got is still in progress. It may be a replica already.
   */
  readonly handsOver: boolean;
  /**
   * Without a cluster: how many of the present writes go to this server, counting the workload's and those
   * just typed. Null if that cannot be known.
   */
  readonly writers: 'all' | 'some' | 'none' | null;
  /** D8. Whether it is dead, and its child still writes dump.rdb. A start now would load the older file. */
  readonly childStillSaves: boolean;
  /**
   * Whether some client takes this server for the master, or is still asking who the master is, and may be
   * told this one.
   */
  readonly isRemembered: boolean;
  /** Q8. The name of the replica that this sentinel would promote now, or null. */
  readonly wouldPromote: string | null;
  /** The down-after-milliseconds of a sentinel that watches a master. */
  readonly downAfterMs?: number;
  /**
   * The names of the first few members of the cluster that this node does not know. Empty if it knows no
   * other node.
   */
  readonly lacks: readonly string[];
  /**
   * Whether heartbeats still spread a CLUSTER FORGET of this node, so a node that meets it forgets it again.
   */
  readonly isBanned: boolean;
  /** Whether it knows no other node, but is still in a member's table, as after CLUSTER RESET. */
  readonly stillListed: boolean;
  /**
   * Whether the node has slots by its own table only, and neither it nor the cluster knows the other. It may
   * be dead.
   */
  readonly isSeparate: boolean;
  /** Whether its table has a master whose ID no node has any more, as after a restart with an empty disk. */
  readonly listsLostMaster: boolean;
  /**
   * Whether its table has an ID that no node has any more at the address of a running node, and it has not
   * noticed yet that another node answers there.
   */
  readonly listsStaleId: boolean;
  /** The slots that have no owner in this node's own table. */
  readonly freeSlots: readonly Range[];
  /** The slots that it is migrating. */
  readonly migrating: readonly number[];
  /** The slots that it is importing. */
  readonly importing: readonly number[];
  /**
   * Whether it has lost each slot that it migrates before the keys had moved. Only its replicas still have
   * these keys.
   */
  readonly hasLeftKeys: boolean;
  /**
   * The first slot of another master in which this running master has keys that no client finds. Null if
   * there is none.
   */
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
   * The names of the first few nodes that this dead or frozen node considers failed, by its table or its
   * unread packets.
   */
  readonly heldFailed: readonly string[];
  /** The names of the first few nodes that this dead or frozen node suspects, found as for `heldFailed`. */
  readonly heldSuspect: readonly string[];
  /** Whether this node's table gives every slot to its true owner, the one in `Survey.ring`. */
  readonly agrees: boolean;
  /**
   * E5, E6. Whether an election of this replica could not succeed at once: it has only just become a replica,
   * or its last election or the last vote about its master is too recent. Also true if it is about to begin
   * an election delay by itself.
   */
  readonly mustWait: boolean;
  /**
   * S25. The name of the master without a replica to which this replica, or another spare one, is about to
   * migrate.
   */
  readonly spareFor: string | null;
}

/** An atomic slot migration, as one of its ends believes it to be. */
export interface MigrationView {
  readonly end: 'source' | 'target';
  /** The name of the node at the other end. */
  readonly peer: string;
  readonly slots: readonly (readonly [first: number, last: number])[];
  /** The phase of the migration. `retrying`: it has failed at this target, which tries again. */
  readonly step: 'starting' | 'copying' | 'paused' | 'retrying';
  /** At the source: the part of the snapshot that is written, from 0 to 1 in hundredths. */
  readonly share: number;
}

interface StrandedSlotKeys {
  readonly slot: number;
  readonly owner: string;
  /** How many of this master's keys in the slot the owner lacks. */
  readonly keys: number;
  /** Whether some other key of the slot is on both this master and the owner. */
  readonly hasTwins: boolean;
}
