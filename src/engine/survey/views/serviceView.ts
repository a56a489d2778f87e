// Why a server is slow or refuses, and why a client's request fails. Source: SPEC V2. Boundary: types only.

/** V2. Why a running server answers late, not at all, or refuses writes. */
export type ServerCondition =
  | 'loading' // it reads its data set
  | 'diskStalled' // it waits for its disk, or would at its next write
  | 'busy' // with one long command
  | 'paused' // by CLIENT PAUSE, a manual failover or a shutdown
  | 'overloaded' // requests queue up; clients fail only when the queue is longer than they wait
  | 'outOfMemory'
  | 'noReplicas'; // min-replicas-to-write

/** N8. A server's last work: SHUTDOWN with or without a save, or a crash. */
export type ExitActivity = 'saves' | 'exits' | 'crashes';

export interface PastCondition {
  /**
   * The condition. The only pauses listed are those by CLIENT PAUSE, of all commands or of writes, and the
   * wait of SHUTDOWN.
   */
  readonly condition: ServerCondition | 'writesPaused' | 'awaitsReplicas';
  readonly command: string | null;
  readonly from: number;
  /** When the server was well again, or null. */
  readonly overAt: number | null;
}

/** V2. Why a client's request fails. */
export type OutageCause =
  | ServerCondition
  | 'noOwner' // no node claims the slot by its own table
  | 'dead'
  | 'frozen'
  | 'unreachable' // a cut between client and server
  | 'retransmission' // the network works again, but TCP has not sent the request again yet
  | 'slowLink' // the reply would come after the client's timeout
  | 'oldAddress' // the master is no longer at the address that the client has, and nothing tells it the new one
  | 'noSentinel' // the client needs a master, and reaches no sentinel that names one
  | 'clusterDown'
  | 'announcedAddress' // the master announces an address at which it does not listen
  | 'redirectLoop' // a slot migrates to a node that does not import it
  | 'readOnly' // the server is a replica
  | 'masterDown' // replica-serve-stale-data
  | 'noAuth'
  | 'maxClients';

export interface Blocker {
  readonly cause: OutageCause;
  /**
   * The name of the process at which the request fails, or null. It need not be the owner: a client may still
   * wait at an old master or a sentinel.
   */
  readonly node: string | null;
  /**
   * The name of the first client that is affected. Null in a world without clients, where one is only
   * assumed.
   */
  readonly client: string | null;
  /** Set if the process in `node` is about to exit, and does its last work. */
  readonly isEnding?: true;
}
