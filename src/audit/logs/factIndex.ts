// An index of the facts from all logs, with process names in place of ids and addresses, and helpers that
// compare and merge facts.
import { groupBy } from '../../runs/lists.ts';
import type { EventCause, StoryEventKind } from './kinds.ts';
import type { ElectionResult, KeyCount } from './processRun.ts';
import type { StoryProcess, QuotedLine, EventSummary, LoggedWarning } from './types.ts';

/**
 * A fact from one log, with its ids and addresses resolved to process names. `writer` logged it, `by` acted,
 * and `about` is the other process.
 */
export interface ResolvedFact extends Readonly<ElectionResult> {
  readonly kind: StoryEventKind;
  readonly writer: string;
  readonly by: string;
  readonly about: string | null;
  readonly old: string | null;
  /** The replica that a sentinel had chosen for a failover that timed out. */
  readonly chosen: string | null;
  readonly cause: EventCause | null;
  readonly detail: string;
  readonly at: number;
  readonly until: number;
  readonly order: number;
  readonly count: number;
  readonly lines: readonly QuotedLine[];
}

/** A number of keys from a log, with the name of the server that had them. */
export interface ResolvedKeyCount extends KeyCount {
  readonly name: string;
  /** Whether the server was a master before its latest restart. Null if the log does not go back that far. */
  readonly wasMaster: boolean | null;
}

/** A summary of one process's log, across all its restarts. */
export interface ProcessHistory {
  /** The time (ms) of the last log line that shows the process running. */
  readonly wroteAt: number;
  /**
   * Whether the process's last start failed because its port or file was in use, while an earlier instance
   * has not ended.
   */
  readonly isStartedTwice: boolean;
  /** The times (ms) of the process's successful restarts. */
  readonly restarts: ReadonlySet<number>;
  readonly warnings: readonly LoggedWarning[];
  readonly keyCounts: readonly ResolvedKeyCount[];
}

interface FactIndexInput {
  /** All facts, in order of time. */
  readonly facts: readonly ResolvedFact[];
  readonly processes: readonly StoryProcess[];
  readonly life: (name: string) => ProcessHistory;
  /**
   * Whether this process, which seems to have no log, may be the writer of a log that does not identify its
   * writer.
   */
  readonly mayHaveLog: (name: string) => boolean;
  readonly span: { readonly from: number; readonly to: number };
}

/** Whether the last repeat of `a` comes after that of `b`. Any fact is later than a missing one. */
export function isLater(a: ResolvedFact | undefined, b: ResolvedFact | undefined): boolean {
  if (!a || !b) return a !== undefined;
  return a.until === b.until ? a.writer === b.writer && a.order > b.order : a.until > b.until;
}

export const latestFact = (facts: readonly ResolvedFact[]): ResolvedFact | undefined =>
  facts.reduce<ResolvedFact | undefined>((last, fact) => (isLater(last, fact) ? last : fact), undefined);

/** Returns the facts that are later than `start`, or all of them if it is undefined. */
export const factsSince = (facts: readonly ResolvedFact[], start: ResolvedFact | undefined): ResolvedFact[] =>
  facts.filter((fact) => isLater(fact, start));

export const factKeyOf = ({ kind, about, cause, detail }: ResolvedFact): string =>
  [kind, about, cause, detail].join('\n');

/**
 * Merges facts with the same `factKeyOf` into the data for one sentence. Several logs that report the same
 * thing count once, but attempts at a failover add up.
 */
export function mergeFacts(facts: readonly ResolvedFact[]): EventSummary {
  const { kind, about, cause, detail } = facts[0] as ResolvedFact;
  const sumOf = (some: readonly ResolvedFact[]): number => some.reduce((sum, { count }) => sum + count, 0);
  const countOf = (own: readonly ResolvedFact[]): number =>
    largest([...groupBy(own, ({ writer }) => writer).values()].map(sumOf));
  const counts =
    kind === 'givesUp' ? [sumOf(facts)] : [...groupBy(facts, ({ by }) => by).values()].map(countOf);
  const by = [...new Set(facts.map((fact) => fact.by))];
  return { kind, by, about, cause, detail, count: largest(counts), isUneven: new Set(counts).size > 1 };
}

const largest = (all: readonly number[]): number => all.reduce((a, b) => Math.max(a, b));

const MAX_EVIDENCE_SENTENCES = 6;

/**
 * Returns the last few of these facts in order of time, with equal ones merged, as the evidence of an
 * outcome.
 */
export function evidenceOf(facts: readonly (ResolvedFact | undefined)[]): EventSummary[] {
  const given = [...new Set(facts)].filter((fact) => fact !== undefined).toSorted((a, b) => a.at - b.at);
  return [...groupBy(given, factKeyOf).values()].slice(-MAX_EVIDENCE_SENTENCES).map(mergeFacts);
}

/**
 * Indexes the facts, so that they can be looked up by kind, by the process that acted, and by the process
 * that they are about.
 */
export function createFactIndex(read: FactIndexInput) {
  const { facts, processes } = read;
  const byKind = groupBy(facts, ({ kind }) => kind);
  const byActor = groupBy(facts, ({ kind, by }) => `${kind} ${by}`);
  const bySubject = groupBy(facts, ({ kind, about }) => `${kind} ${about}`);
  const byName = new Map(processes.map((one) => [one.name, one]));
  return {
    ...read,
    process: (name: string): StoryProcess | undefined => byName.get(name),
    all: (...kinds: StoryEventKind[]): ResolvedFact[] => kinds.flatMap((kind) => byKind.get(kind) ?? []),
    did: (name: string, ...kinds: StoryEventKind[]): ResolvedFact[] =>
      kinds.flatMap((kind) => byActor.get(`${kind} ${name}`) ?? []),
    got: (name: string, ...kinds: StoryEventKind[]): ResolvedFact[] =>
      kinds.flatMap((kind) => bySubject.get(`${kind} ${name}`) ?? []),
  };
}

export type FactIndex = ReturnType<typeof createFactIndex>;
