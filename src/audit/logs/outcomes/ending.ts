// What all outcomes start from: which processes are missing at the end of the logs, and which failovers there were.
import type { Kind, OutcomeKind } from '../kinds';
import { evidenceOf, isLater, latest, since } from '../seen';
import type { Questions, Seen } from '../seen';
import type { Finding, Outcome } from '../types';

/** Lines this close in time are about the same trouble. */
export const NEAR_MS = 60_000;
export const STARTS: readonly Kind[] = ['started', 'restarted'];
export const ENDS: readonly Kind[] = ['stopped', 'crashed', 'startFailed'];

export const outcome = (
  kind: OutcomeKind,
  names: readonly string[],
  facts: readonly (Seen | undefined)[],
  more: Partial<Outcome> = {},
): Outcome => ({
  kind,
  names: [...new Set(names)],
  evidence: evidenceOf(facts),
  findings: [],
  warnings: [],
  ...more,
  other: more.other ?? null,
});

/** Returns one outcome about the processes that these facts concern, or none if there are no facts. */
export function outcomeIfAny(kind: OutcomeKind, facts: readonly Seen[], more?: Partial<Outcome>): Outcome[] {
  const names = facts.map(({ by, about }) => about ?? by);
  return facts.length > 0 ? [outcome(kind, names, facts, more)] : [];
}

export interface Absence {
  /** Its own lines about its end. */
  readonly ends: readonly Seen[];
  /** The lines of others that miss it. */
  readonly marks: readonly Seen[];
  /** Whether it wrote a line after the last mark. */
  readonly writes: boolean;
}

export function endingOf(questions: Questions) {
  const absences = questions.processes.map(({ name }) => [name, absenceOf(questions, name)] as const);
  const absent = new Map(absences.filter(([, { ends, marks }]) => ends.length + marks.length > 0));
  const isGone = (name: string | null): boolean => absent.get(name ?? '')?.writes === false;
  const present = questions.processes.filter(({ name }) => !isGone(name));
  return { ...questions, ...failoversIn(questions.facts), absent, isGone, present };
}

export type Ending = ReturnType<typeof endingOf>;

/** No line ends a cluster node's suspicion, so only that of a sentinel lasts. */
export const marksOf = ({ got, process }: Questions, name: string): Seen[] =>
  got(name, 'declares', 'suspects').filter(
    ({ kind, by }) => kind === 'declares' || process(by)?.role === 'sentinel',
  );

/** The agreement says more than the suspicions that led to it. */
export const strongest = (marks: readonly Seen[]): readonly Seen[] =>
  marks.some(({ kind }) => kind === 'declares') ? marks.filter(({ kind }) => kind === 'declares') : marks;

function absenceOf(questions: Questions, name: string): Absence {
  const { did, got, life } = questions;
  const { wroteAt, isStartedTwice } = life(name);
  const answer = latest([
    ...got(name, 'answers', 'seesRestart', 'copyBegins', 'caughtUp'),
    ...did(name, 'copyDone', 'caughtUp'),
  ]);
  const ends = since(did(name, ...ENDS), latest(did(name, ...STARTS))).filter(
    (end) => !isStartedTwice && end.until >= wroteAt && !isLater(answer, end),
  );
  const change = latest([...did(name, 'promoted', 'follows'), ...got(name, 'namesMaster')]);
  const marks = since(since(marksOf(questions, name), answer), change);
  return { ends, marks, writes: ends.length === 0 && marks.every(({ until }) => until < wroteAt) };
}

export interface Failover {
  /** The new master. */
  readonly name: string;
  old: string | null;
  /** The first line that shows it. */
  readonly first: Seen;
}

/** `promotions` are the failovers that still hold, by the new master. */
export function failoversIn(facts: readonly Seen[]) {
  const failovers: Failover[] = [];
  const promotions = new Map<string, Failover>();
  const replaced = new Set<string>();
  for (const fact of facts) {
    const { kind, by, about, old } = fact;
    if (kind === 'follows') promotions.delete(by);
    const name = kind === 'promoted' ? by : kind === 'namesMaster' || old !== null ? about : null;
    if (name === null || name === old) continue;
    const known = promotions.get(name);
    const isNew = !known || (kind === 'promoted' && known.first.kind === kind);
    const failover = isNew ? { name, old, first: fact } : known;
    if (isNew) failovers.push(failover);
    failover.old ??= old;
    promotions.set(name, failover);
    replaced.delete(name);
    if (old === null) continue;
    replaced.add(old);
    promotions.delete(old);
  }
  return { failovers, promotions, replaced };
}

/** For a process that gave no answer. An end or a warning in its log may be the reason. */
export function silenceOf({ process, life, did, mayHaveLog }: Questions, name: string): Finding[] {
  if (!process(name)?.hasLog) return mayHaveLog(name) ? [] : [{ kind: 'noLog', name }];
  const reasons = [...life(name).warnings, ...did(name, ...ENDS, 'signalled', 'slowDisk')];
  return reasons.length > 0 ? [] : [{ kind: 'noReason', name }];
}

export const withSignal = ({ did }: Questions, name: string, ends: readonly Seen[]): Seen[] => [
  ...did(name, 'signalled').filter(({ until }) =>
    ends.some(({ kind, at }) => kind === 'stopped' && Math.abs(at - until) < NEAR_MS),
  ),
  ...ends,
];
