// Computes the state at the end of the logs, from which all outcomes are derived: which processes are
// missing, and which failovers happened.
import type { Kind, OutcomeKind } from '../kinds';
import { evidenceOf, isLater, latest, since } from '../seen';
import type { Questions, Seen } from '../seen';
import type { Finding, Outcome } from '../types';

/** Lines that are at most this far apart count as being about the same trouble. */
export const NEAR_MS = 60_000;
export const STARTS: readonly Kind[] = ['started', 'restarted'];
export const ENDS: readonly Kind[] = ['stopped', 'crashed', 'startFailed'];

/**
 * Creates an outcome about the named processes, with these facts as its evidence. `more` overrides the other
 * fields.
 */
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

/** The evidence that a process is missing at the end of the logs. */
export interface Absence {
  /** The facts from its own log that it stopped, crashed or failed to start. */
  readonly ends: readonly Seen[];
  /** The facts from other logs that suspect it or mark it as failed. */
  readonly marks: readonly Seen[];
  /** Whether it still logged a line after the last of these marks, and has not ended. */
  readonly writes: boolean;
}

/**
 * Extends the index of facts with the failovers, and with the processes that are absent or present at the end
 * of the logs.
 */
export function endingOf(questions: Questions) {
  const absences = questions.processes.map(({ name }) => [name, absenceOf(questions, name)] as const);
  const absent = new Map(absences.filter(([, { ends, marks }]) => ends.length + marks.length > 0));
  const isGone = (name: string | null): boolean => absent.get(name ?? '')?.writes === false;
  const present = questions.processes.filter(({ name }) => !isGone(name));
  return { ...questions, ...failoversIn(questions.facts), absent, isGone, present };
}

export type Ending = ReturnType<typeof endingOf>;

/**
 * Returns the facts in which other processes mark this one as failed, or a sentinel suspects it. A cluster
 * node's suspicion is left out, since no log line says when it ends.
 */
export const marksOf = ({ got, process }: Questions, name: string): Seen[] =>
  got(name, 'declares', 'suspects').filter(
    ({ kind, by }) => kind === 'declares' || process(by)?.role === 'sentinel',
  );

/**
 * Returns only the marks that declare a failure if there are any, since they say more than the suspicions
 * that led to them. Otherwise returns all.
 */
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
  /** The name of the new master. */
  readonly name: string;
  old: string | null;
  /** The first fact that shows the failover. */
  readonly first: Seen;
}

/**
 * Finds the failovers in these facts. `promotions` are those that still hold, by the name of the new master,
 * and `replaced` are the old masters.
 */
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

/**
 * Returns a finding that a silent process has no log, or that its log gives no reason. Returns none if its
 * log has an end or a warning, which may be the reason.
 */
export function silenceOf({ process, life, did, mayHaveLog }: Questions, name: string): Finding[] {
  if (!process(name)?.hasLog) return mayHaveLog(name) ? [] : [{ kind: 'noLog', name }];
  const reasons = [...life(name).warnings, ...did(name, ...ENDS, 'signalled', 'slowDisk')];
  return reasons.length > 0 ? [] : [{ kind: 'noReason', name }];
}

/** Returns these facts about a process's end, preceded by the signals that it got around a shutdown. */
export const withSignal = ({ did }: Questions, name: string, ends: readonly Seen[]): Seen[] => [
  ...did(name, 'signalled').filter(({ until }) =>
    ends.some(({ kind, at }) => kind === 'stopped' && Math.abs(at - until) < NEAR_MS),
  ),
  ...ends,
];
