// The facts of all logs with the names of their processes, and the questions that the story asks of them.
import type { Cause, Kind } from './kinds';
import type { ElectionResult, KeyCount } from './run';
import type { Process, Quoted, Told, Warning } from './types';

export interface Seen extends Readonly<ElectionResult> {
  readonly kind: Kind;
  readonly writer: string;
  readonly by: string;
  readonly about: string | null;
  readonly old: string | null;
  /** The replica that a sentinel had chosen for a failover that timed out. */
  readonly chosen: string | null;
  readonly cause: Cause | null;
  readonly detail: string;
  readonly at: number;
  readonly until: number;
  readonly order: number;
  readonly count: number;
  readonly lines: readonly Quoted[];
}

export interface Counted extends KeyCount {
  readonly name: string;
  /** Before this start. Null if the log has no earlier run. */
  readonly wasMaster: boolean | null;
}

/** What all runs of a process show together. */
export interface Life {
  /** The last line that shows it running. */
  readonly wroteAt: number;
  /** Its last start found its port or its file in use, and the run before it has not ended. */
  readonly isStartedTwice: boolean;
  /** The times of the starts that followed an earlier run, and did not fail. */
  readonly restarts: ReadonlySet<number>;
  readonly warnings: readonly Warning[];
  readonly keyCounts: readonly Counted[];
}

interface Read {
  /** In order of time. */
  readonly facts: readonly Seen[];
  readonly processes: readonly Process[];
  readonly life: (name: string) => Life;
  /** Whether a process without a log may be one whose log does not say who wrote it. */
  readonly mayHaveLog: (name: string) => boolean;
  readonly span: { readonly from: number; readonly to: number };
}

/** By their last repeats. Anything is later than nothing. */
export function isLater(a: Seen | undefined, b: Seen | undefined): boolean {
  if (!a || !b) return a !== undefined;
  return a.until === b.until ? a.writer === b.writer && a.order > b.order : a.until > b.until;
}

export const latest = (facts: readonly Seen[]): Seen | undefined =>
  facts.reduce<Seen | undefined>((last, fact) => (isLater(last, fact) ? last : fact), undefined);

export const since = (facts: readonly Seen[], start: Seen | undefined): Seen[] =>
  facts.filter((fact) => isLater(fact, start));

export function grouped<T>(all: readonly T[], keyOf: (one: T) => string | null): Map<string | null, T[]> {
  const groups = new Map<string | null, T[]>();
  for (const one of all) {
    const key = keyOf(one);
    if (!groups.get(key)?.push(one)) groups.set(key, [one]);
  }
  return groups;
}

export const keyOf = ({ kind, about, cause, detail }: Seen): string =>
  [kind, about, cause, detail].join('\n');

/** Facts with the same key, as one sentence. Several logs tell of the same thing, but each attempt at a failover is one more. */
export function toldOf(facts: readonly Seen[]): Told {
  const { kind, about, cause, detail } = facts[0] as Seen;
  const sumOf = (some: readonly Seen[]): number => some.reduce((sum, { count }) => sum + count, 0);
  const countOf = (own: readonly Seen[]): number =>
    largest([...grouped(own, ({ writer }) => writer).values()].map(sumOf));
  const counts =
    kind === 'givesUp' ? [sumOf(facts)] : [...grouped(facts, ({ by }) => by).values()].map(countOf);
  const by = [...new Set(facts.map((fact) => fact.by))];
  return { kind, by, about, cause, detail, count: largest(counts), isUneven: new Set(counts).size > 1 };
}

const largest = (all: readonly number[]): number => all.reduce((a, b) => Math.max(a, b));

const MOST_SENTENCES = 6;

export function evidenceOf(facts: readonly (Seen | undefined)[]): Told[] {
  const given = [...new Set(facts)].filter((fact) => fact !== undefined).toSorted((a, b) => a.at - b.at);
  return [...grouped(given, keyOf).values()].slice(-MOST_SENTENCES).map(toldOf);
}

export function questionsTo(read: Read) {
  const { facts, processes } = read;
  const byKind = grouped(facts, ({ kind }) => kind);
  const byActor = grouped(facts, ({ kind, by }) => `${kind} ${by}`);
  const bySubject = grouped(facts, ({ kind, about }) => `${kind} ${about}`);
  const byName = new Map(processes.map((one) => [one.name, one]));
  return {
    ...read,
    process: (name: string): Process | undefined => byName.get(name),
    all: (...kinds: Kind[]): Seen[] => kinds.flatMap((kind) => byKind.get(kind) ?? []),
    did: (name: string, ...kinds: Kind[]): Seen[] =>
      kinds.flatMap((kind) => byActor.get(`${kind} ${name}`) ?? []),
    got: (name: string, ...kinds: Kind[]): Seen[] =>
      kinds.flatMap((kind) => bySubject.get(`${kind} ${name}`) ?? []),
  };
}

export type Questions = ReturnType<typeof questionsTo>;
