// The words on the stage: two lines beside a node, words on arrows, labels of cuts.
// Boundary: types only; the view knows how much room there is.
import type {
  Blocker,
  Countdown,
  NodeView,
  OutageCause,
  Range,
  SentMessage,
  SentinelView,
  ServerCondition,
  ServerView,
  VoteShortage,
} from '../../../engine/survey/view.ts';
import type { Language } from '../../../runs/languages.ts';
import type { DataTexts } from './data.ts';
import type { ClientTexts } from './clients.ts';
import type { FlowTexts } from './flow.ts';

/**
 * The role in a server's first line. `former` was replaced; `dead` is a master whose slots are not served. Without a cluster,
 * `second` is a master beside the acting one, and `spare` a new server that has nothing to do with the others. A dead
 * master that is not the acting one is `former`, too. `left` was taken out.
 */
export type ServerRoleLabel =
  | 'master'
  | 'replica'
  | 'candidate'
  | 'former'
  | 'dead'
  | 'second'
  | 'spare'
  | 'left'
  | 'promoted';

/** What can be said of servers and sentinels alike. */
export type SharedKind = 'dead' | 'frozen' | 'cutOff' | 'linkCut';

/** What is said of a replica in place of a lag. */
export type LagNote = 'lacksWrites' | 'hasNoKeys' | 'followsOld' | 'ownWrites';

/** A replica's lag as it may be shown: the numbers, or the words in their place. */
export interface StatedLag extends Pick<NodeMetrics, 'lag' | 'behind'> {
  readonly lagNote?: LagNote | null;
}

/** The one thing that a server's second line says. */
export type StateKind =
  | SharedKind
  | ServerCondition
  | 'unserved'
  | 'suspected'
  | 'failed'
  | 'newAddress'
  // Planned changes.
  | 'handsOver'
  | 'givesSlots'
  | 'takesOver'
  | 'shutsDown'
  | 'shutDown'
  | 'ending'
  // Of a master.
  | 'refusesVote'
  | 'deposed'
  | 'stillWrites'
  | 'someWrites'
  | 'allWrites'
  | 'noWrites'
  | 'blocked'
  | 'barred'
  | 'serves'
  | 'empty'
  | 'stranger'
  // Of a replica.
  | 'waitingVotes'
  | 'waitingDelay'
  | 'chosen'
  | 'cannotCopy'
  | 'copiesAgain'
  | 'awaitsCopy'
  | 'copying'
  | 'noMaster'
  | 'parted'
  | 'behind'
  | LagNote
  | 'keepsUp'
  // Nothing but its role.
  | 'up';

/** The one thing that a sentinel's second line says: what it does, or else what it believes of others. */
export type WatchKind =
  | SharedKind
  | 'asksVotes'
  | 'voted'
  | 'leads'
  | 'tilt'
  | 'says'
  | 'unanswered'
  | 'idle'
  | 'watches';

/** Why a replica does not ask for votes although its master has failed. */
export type UnfitReason = 'dataTooOld' | 'neverSynced' | 'forbidden';

export interface WatchStatus {
  readonly kind: WatchKind;
  /**
   * The names of the processes that the status mentions: for `linkCut` the other ends, and for `dead` the
   * master that has taken the server's place.
   */
  readonly others: readonly string[];
  /** Set if the label says that a majority is missing, in place of the state. */
  readonly shortage?: VoteShortage;
  /** Set if the label says why this replica does not take over, in place of the state. */
  readonly unfit?: UnfitReason;
}

export interface Status extends NodeMetrics, StatedLag, Omit<WatchStatus, 'kind'> {
  readonly kind: StateKind;
  readonly doubt: Doubt | null;
  /** Why writes to some or all of the server's slots fail, or null if they do not. */
  readonly blocker: Blocker | null;
  /** Whether reads of the server's slots fail as well as writes. */
  readonly readsFail?: boolean;
  readonly timer?: Timer | null;
}

/** The progress of a countdown at one instant: `elapsed` of `length` µs have passed. */
export interface Timer extends Pick<Countdown, 'kind'> {
  readonly elapsed: number;
  readonly length: number;
}

/** The wordings of each countdown, the longest first. */
export type TimerTexts = Readonly<Record<Timer['kind'], (timer: Timer) => readonly string[]>>;

export interface NodeMetrics {
  readonly offset: number;
  /** How many bytes the replica is behind its master; null if unknown. */
  readonly lag: number | null;
  /** The age (µs) of the oldest acknowledged write that the replica lacks; null if unknown. */
  readonly behind: number | null;
}

/** How many of the nodes that count suspect a node, and how many are needed. */
export interface Doubt {
  readonly have: number;
  readonly need: number;
}

/** The messages that are drawn as arrows. */
export type ArrowKind = SentMessage['kind'] | 'update' | 'handover' | 'publish' | 'promoted';

/**
 * The causes of an outage that need no label of their own. The label of the server's state names them, or
 * only says that requests fail.
 */
type UnnamedCause =
  | ('dead' | 'frozen' | 'loading' | 'diskStalled' | 'busy' | 'paused' | 'outOfMemory' | 'noReplicas')
  | ('clusterDown' | 'oldAddress' | 'announcedAddress' | 'noOwner' | 'redirectLoop')
  | ('noSentinel' | 'readOnly' | 'masterDown');

/**
 * The labels that say why writes fail at a server. A new cause needs a label in each language, or a place in
 * UnnamedCause.
 */
export type BlockerLabels = Readonly<
  Record<Exclude<OutageCause, UnnamedCause>, readonly string[]> & Partial<Record<UnnamedCause, never>>
>;

export type StateText = (server: ServerView, status: Status) => readonly string[];

/** The texts for a sentinel on the stage: its accessible name, its role and its state. */
export interface SentinelTexts {
  name(sentinel: SentinelView, status: WatchStatus): string;
  role(sentinel: SentinelView): string;
  state(sentinel: SentinelView, status: WatchStatus): readonly string[];
}

/** All texts on the stage. The functions are pure, and the object stays the same while the language does. */
export interface StageTexts {
  /** The language in which a view picks the texts that load with it. */
  readonly language: Language;
  /** The accessible name of the whole picture. */
  readonly stage: string;
  /** The accessible name of a server: its role and state, without numbers that change. */
  serverName(server: ServerView, status: Status): string;
  /** The role in a label. `replicaOf` is a replica whose label must name the server that it copies. */
  role(server: ServerView, standing: ServerRoleLabel | 'replicaOf'): string;
  /** The role of a replica that has lost writes which it took as a master, the longest wording first. */
  readonly wasMaster: readonly string[];
  /** The state of a new master that a person has just promoted, the longest wording first. */
  readonly wasReplica: readonly string[];
  /**
   * The wordings of a server's state, the longest first. The first one with room is used. Empty if there is
   * nothing to say.
   */
  readonly state: StateText;
  readonly data: DataTexts;
  readonly flow: FlowTexts;
  /** The same texts for a picture in which all writes are orders. */
  readonly ofOrders: { readonly flow: FlowTexts; readonly data: DataTexts };
  readonly clients: ClientTexts;
  /**
   * The label beside the pin of a key. `hashed` is the piece of its name that is hashed. The first two
   * wordings name the hash function.
   */
  readonly pin: (hashed: string, slot: number, owner: string | null) => readonly string[];
  /** Names a key that is back at an older value. */
  readonly olderKey: (key: string) => string;
  /** The texts for sentinels. Absent in deployments without them. */
  readonly sentinel?: SentinelTexts;
  /** The accessible name of a segment of the slot ring. */
  segment(slots: Range, owner: string | null, isServed: boolean): string;
  /** The accessible name of the client in the middle of the stage. */
  client(name: string): string;
  /** The accessible name of a replication arrow. */
  link(master: string, replica: string): string;
  /** Ends the name of a piece of the ring that serves only reads, or only writes. */
  readonly partly: Readonly<Record<'readOnly' | 'writeOnly', string>>;
  /** The label under the command in the middle: `slot 12182`. */
  slot(slot: number): string;
  /** The lines inside the ring that say what it is. */
  readonly ringCaption: readonly string[];
  /** The label in the middle while no request is shown. */
  readonly idle: string;
  /** The label in the middle of the stage for a request that is refused. */
  readonly refused: string;
  /** The label in the middle of the stage for a read that got an old value from the server `from`. */
  stale(from: string): string;
  /** The label in the middle of the stage for a script that has failed before any write. */
  readonly scriptFailed: string;
  /** The label in the middle of the stage for a script that has failed after a write. */
  readonly wroteAndFailed: string;
  /** The label in the middle for a client that asks a sentinel for the master. */
  readonly seeks: string;
  /** The labels that replace the role at the source and at the target of a migration. */
  readonly migrationEnds: readonly string[];
  /** The words after MOVED or ASK that name the target. */
  readonly redirectTo: (server: string, how: 'moved' | 'ask') => string;
  /** The label of a request that got no answer. */
  hop(how: 'timeout' | 'refused' | 'disconnected'): string;
  /**
   * The words on an arrow, the longest wording first. `about` is the failed node, or the master that a
   * sentinel tells a server to follow.
   */
  says(kind: ArrowKind, about: string | null): readonly string[];
  /** The label of a healthy master while the cluster is down. */
  readonly refusing: readonly string[];
  /** The line of a new master's label that names the dead master whose slots it has taken. */
  replaces(master: string): string;
  readonly missingVote: readonly string[];
  /** The words that replace "no answer" on the arrow of a master that suspects the node. */
  readonly suspicion: readonly string[];
  /** The state of a node that reaches too few voters for a majority, the longest wording first. */
  voteShortage(shortage: VoteShortage, role: NodeView['role']): readonly string[];
  /** The state of a replica that does not take over, the longest wording first. */
  unfit(why: UnfitReason): readonly string[];
  arrowTo(receiver: string, words: string): string;
  /** The label of a replica's rank, which decides between two replicas: "rank 1". */
  rank(rank: number): string;
  /** The label of a master's epoch, which decides between two masters: "epoch 7". */
  epoch(epoch: number): string;
  /** The label for the number of requests that fail in a second. */
  failing(requests: number): readonly string[];
  /**
   * The label of a zone or a host: "zone a · host 10.0.0.1". Null is left out, and '' gives the word alone.
   */
  place(zone: string | null, host: string | null): string;
  /** The label on the wall of a cut, of two words at most. */
  cut(oneWay: boolean): string;
}

/** The states that an accessible name leaves out, because the rest of the name says them. */
export const spokenAnyway: ReadonlySet<StateKind | WatchKind> = new Set([
  'dead',
  'frozen',
  'cutOff',
  'waitingVotes',
  'serves',
  'empty',
  'lacksWrites',
  'hasNoKeys',
  'followsOld',
  'ownWrites',
  'says',
  'voted',
  'tilt',
] as const);

/** Formats µs as seconds with one decimal, so that a text keeps its width while the number changes. */
export const tenths = (us: number): string => (us / 1_000_000).toFixed(1);
/** Formats µs as whole seconds, or with tenths below a second. */
export const seconds = (us: number): string =>
  us < 950_000 ? tenths(us) : String(Math.round(us / 1_000_000));
/** Formats the seconds of a timer, with tenths if the timer is short enough to watch them. */
const timed = (us: number, { length }: Timer): string =>
  length > 20_000_000 ? String(Math.floor(us / 1_000_000)) : tenths(us);
export const secondsGone = (timer: Timer): string => timed(timer.elapsed, timer);
export const secondsLeft = (timer: Timer): string => timed(timer.length - timer.elapsed, timer);

/**
 * Returns a function that words a server's state with its countdown after it. The countdown is alone where
 * the first line says "dead", or where the state is the same wait.
 */
export const withTimer =
  (states: Readonly<Record<StateKind, StateText>>, timers: TimerTexts): StateText =>
  (server, status) => {
    const { kind, timer } = status;
    const plain = states[kind](server, status);
    if (!timer) return plain;
    const counting = timers[timer.kind](timer);
    const state = ['unserved', 'waitingDelay', 'keepsUp'].includes(kind) ? undefined : plain.at(-1);
    return [...counting.map((text) => (state ? `${state} · ${text}` : text)), ...plain];
  };

/** Whether a replica is so many µs behind that it is more than a write takes to reach it. */
export const isStale = (behind: number | null): boolean => behind !== null && behind >= 50_000;

/**
 * Whether a replica has neither a link nor keys. It then lacks everything, and the age of the oldest write
 * would say nothing.
 */
export const hasCopiedNothing = ({ linkUp, keys }: ServerView): boolean => !linkUp && keys === 0;

export const percentOf = (share: number): string => `${Math.floor(share * 100)} %`;

/** Returns a zone's name without its prefix: 2 for z2, and a for zone-a. */
export const zoneName = (zone: string): string => zone.replace(/^z(?:one-)?/, '');

/** Joins each word with its value, and leaves out those without one: "zone a · host 10.0.0.1". */
export const placeText = (...parts: readonly (readonly [word: string, value: string | null])[]): string =>
  parts.flatMap(([word, value]) => (value === null ? [] : `${word} ${value}`.trim())).join(' · ');

/** Returns the state to name for a node. A suspicion is left out while none counts towards a failure. */
export const namedStateOf = ({ state, suspicions, process }: NodeView): NodeView['state'] =>
  state === 'suspected' && suspicions === 0 ? process : state;
