// What the lines of one process say, from its start to its end. Repeats are folded while they are read.
// Boundary: other processes are only ids and addresses here. processes.ts finds out who they are.
import { toneOf } from './kinds';
import type { Cause, Kind } from './kinds';
import type { Quoted, Role, Warning } from './types';
import { createElections } from './votes';
import type { VoteTally } from './votes';

/** The id of a node or a sentinel, or host:port. */
export type Ref = string;

export const isAddress = (ref: Ref): boolean => ref.includes(':');

/** Null if the text is no address. */
export const addressOf = (text = ''): Ref | null =>
  /^\S{1,260}:\d{1,5}$/.test(text) ? text.replace(/^localhost:/, '127.0.0.1:') : null;

export interface Located {
  readonly host: string;
  readonly port: number;
}

export const placeOf = ({ host, port }: Located): Ref | null => addressOf(`${host}:${port}`);

export const hostOf = (address: Ref): string => address.slice(0, address.lastIndexOf(':'));
export const portOf = (address: Ref): number => Number(address.slice(address.lastIndexOf(':') + 1));

/** The votes of a lost election. If the fact repeats, they are those of the last one. */
export interface ElectionResult {
  votes?: VoteTally;
  /** A cluster replica counts its votes itself. */
  clusterVotes?: { readonly votes: number; readonly quorum: number };
}

export interface Draft extends ElectionResult {
  readonly kind: Kind;
  about?: Ref | null;
  /** Who did it, if that is not the writer. Without `about`, it is then about the writer. */
  readonly actor?: Ref | null;
  /** Of a promotion: the master that was replaced, or `WRITER`. */
  readonly old?: Ref | null;
  /** The replica that a sentinel had chosen for a failover that timed out. */
  readonly chosen?: Ref | null;
  readonly cause?: Cause;
  readonly detail?: string;
}

export const WRITER = '';

/** The time of a run in which no line has a stamp. */
export const NO_TIME = 0;

export interface Fact extends Draft {
  readonly at: number;
  /** The type of its first line. */
  readonly type: string;
  until: number;
  count: number;
  /** The place of its last line, which orders facts of the same millisecond. */
  order: number;
  readonly lines: Quoted[];
  /** How many facts the run had at its last repeat. */
  known: number;
}

/** A moment that two logs both name. The effect cannot come before the cause. */
export interface Mark {
  readonly at: number;
  readonly isCause: boolean;
}

/** A line's number of keys: at a start from a `file` or from `nothing`, in a `copy` from the master, or in a `save`. */
export interface KeyCount {
  readonly source: 'file' | 'nothing' | 'copy' | 'save';
  readonly keys: number;
  readonly at: number;
  readonly master: Ref | null;
}

export function createRun(input: object, label: string, pid: number, at: number) {
  return {
    input,
    label,
    pid,
    first: at,
    last: at,
    /** Its last line, apart from those of children and of a bug report. */
    wroteAt: NO_TIME,
    hasStart: false,
    isReady: false,
    warnings: [] as Omit<Warning, 'name'>[],
    keyCounts: [] as KeyCount[],
    isCluster: false,
    role: null as Role | null,
    port: null as number | null,
    id: null as Ref | null,
    host: null as string | null,
    facts: [] as Fact[],
    /** The latest fact of each key since the role last changed. */
    twins: new Map<string, Fact>(),
    /** The others that it names. */
    mentions: new Map<Ref, Role | null>(),
    /** The address of each id. */
    pairs: new Map<Ref, Ref>(),
    marks: new Map<string, Mark>(),
    /** The master's address, by the replication id that came from there. */
    copied: new Map<string, Ref>(),
    /** When it asked its master to sync, and when a replica asked it. */
    asked: [] as { readonly at: number; readonly other: Ref }[],
    wasAsked: [] as { readonly at: number; readonly other: Ref }[],
    /** A sentinel's masters by name, and the time until which it watched each earlier address. */
    watched: new Map<string, Ref>(),
    formerlyWatched: new Map<Ref, number>(),
    /** The elections that it won, and a vote that it knows of in each. */
    won: new Set<number>(),
    votes: new Map<number, Ref>(),

    // What the next lines are read against.
    master: null as Ref | null,
    epoch: 0,
    elections: createElections(),
    /** The replica that a sentinel is about to promote, by the name of its master. */
    chosenReplicas: new Map<string, Ref | null>(),
    /** The replicas that a sentinel has told to follow a new master, until it sees them do so. */
    awaitedReplicas: new Map<Ref, { readonly group: string; isOverdue: boolean }>(),
    hasNotices: false,
    loading: null as Pick<KeyCount, 'source' | 'keys'> | null,
    /** Its latest line, if that is a warning which no event explains. */
    lastWarning: null as Quoted | null,
    /** The first line of a bug report, until a line says whose it is. */
    reportHead: null as Quoted | null,
    report: null as { readonly pid: number; readonly at: number } | null,
    isManual: false,
    failed: new Set<Ref>(),
    /** Nodes that it has seen fail or has voted for. */
    involved: new Set<Ref>(),
    unsaved: new Set<'rdb' | 'aof'>(),
    /** A fact that the next line completes. */
    pending: null as { readonly draft: Draft; readonly at: number | null; readonly line: Quoted } | null,
    latest: null as { readonly fact: Fact; readonly type: string } | null,
  };
}

export type Run = ReturnType<typeof createRun>;

export const hasEnded = ({ facts }: Run): boolean =>
  facts.some(({ kind }) => ['stopped', 'crashed', 'startFailed'].includes(kind));

/** Whether the process ended before it served. */
export const isFailedStart = ({ hasStart, isReady, role, facts }: Run): boolean =>
  !isReady && (hasStart || role === null) && facts.some(({ kind }) => kind === 'startFailed');

export const MOST_QUOTED = 10;
/** A sentinel repeats a failover after six minutes by default. */
const REPEAT_MS = 15 * 60_000;
/** Trouble that returns this soon after it has ended is a repeat, too. */
const FLAP_MS = 60_000;
const ECHO_MS = 1000;

export function addFact(run: Run, draft: Draft, at: number, lines: readonly Quoted[], type = ''): void {
  const { kind, about, actor, chosen, cause, detail } = draft;
  const { latest, facts, twins } = run;
  const key = `${kind} ${about} ${actor} ${chosen} ${cause} ${detail}`;
  // Redis often writes a general line right after the one with the cause.
  const isEcho =
    latest?.fact.kind === kind &&
    latest.type !== type &&
    !cause &&
    latest.fact.about === about &&
    latest.fact.actor === actor &&
    at - latest.fact.until < ECHO_MS;
  const twin = twins.get(key);
  let fact = isEcho ? latest.fact : twin && isRepeat(run, twin, at) ? twin : null;
  if (!fact) {
    if (kind === 'promoted' || kind === 'follows' || kind === 'namesMaster') twins.clear();
    fact = { ...draft, type, at, until: at, count: 0, order: 0, lines: [], known: 0 };
    facts.push(fact);
    twins.set(key, fact);
  }
  // Trouble ends once, even if lines of several types tell of that.
  if (!isEcho && (type === fact.type || toneOf(kind) !== 'agreed')) fact.count++;
  fact.until = at;
  fact.votes = draft.votes;
  fact.clusterVotes = undefined;
  fact.order = lines.at(-1)?.order ?? 0;
  fact.known = facts.length;
  if (fact.lines.length < MOST_QUOTED) fact.lines.push(...lines);
  run.latest = isEcho ? null : { fact, type };
}

function isRepeat({ facts }: Run, twin: Fact, at: number): boolean {
  if (twin.known === facts.length) return true;
  const gap = at - twin.until;
  if (toneOf(twin.kind) === 'agreed' || gap >= REPEAT_MS) return false;
  const isFlap = gap < FLAP_MS && twin.kind !== 'copyBegins';
  return isFlap || facts.slice(twin.known).every(({ kind }) => toneOf(kind) !== 'agreed');
}
