// Finds the outcomes about single processes: one has stopped, fallen silent or come back, or has local
// trouble such as a failed save.
import { groupBy } from '../../../runs/lists.ts';
import type { OutcomeKind } from '../kinds.ts';
import { latestFact, factsSince } from '../factIndex.ts';
import type { ResolvedFact } from '../factIndex.ts';
import type { LogFinding, LogOutcome, StoryProcess, LoggedWarning } from '../types.ts';
import { latestWarnings } from '../warnings.ts';
import { explainAbortedFailovers } from './elections.ts';
import {
  END_KINDS,
  failureMarksOf,
  createOutcome,
  outcomeIfAny,
  explainSilence,
  START_KINDS,
  strongestMarks,
  withStopSignal,
} from './endState.ts';
import type { Absence, EndState } from './endState.ts';

/** Returns the outcomes for the processes that have ended or are marked as failed at the end of the logs. */
export function absenceOutcomes(ending: EndState): LogOutcome[] {
  const { absent, life } = ending;
  return [...groupBy([...absent], ([name, absence]) => outcomeKindOfAbsence(ending, name, absence))].flatMap(
    ([kind, group]) => {
      if (kind === null) return [];
      if (kind === 'masterDown' || kind === 'masterSilent' || kind === 'ended')
        return group.map(([name, absence]) => downOutcome(ending, kind, name, absence));
      const names = group.map(([name]) => name);
      const facts = group.flatMap(([name, { ends, marks }]) =>
        ends.length > 0 ? withStopSignal(ending, name, ends) : strongestMarks(marks),
      );
      const findings =
        kind === 'marked'
          ? names.map((name): LogFinding => ({ kind: 'stillWrites', name, from: life(name).wroteAt }))
          : [];
      // The title already mentions a shutdown.
      return [
        createOutcome(
          kind,
          names,
          facts.filter((fact) => fact.kind !== 'stopped'),
          { findings },
        ),
      ];
    },
  );
}

/**
 * Chooses the kind of outcome for an absent process. Returns null if the outcome of the failover that
 * replaced it says enough.
 */
function outcomeKindOfAbsence(
  ending: EndState,
  name: string,
  { ends, marks, writes }: Absence,
): OutcomeKind | null {
  const { replaced, promotions, process, got } = ending;
  const end = latestFact(ends);
  if (replaced.has(name)) return end?.kind === 'startFailed' ? 'ended' : null;
  if (writes) return 'marked';
  const isMaster =
    (process(name)?.role === 'master' || promotions.has(name)) && !mayBeReplaced(ending, [...ends, ...marks]);
  if (end?.kind === 'stopped') {
    const isMissed = marks.length + factsSince(got(name, 'unreachable'), end).length > 0;
    return isMaster && isMissed ? 'masterDown' : 'shutDown';
  }
  if (!isMaster) return end ? 'ended' : 'silent';
  return end || marks.some(({ kind }) => kind === 'declares') ? 'masterDown' : 'masterSilent';
}

const firstTimeOf = (facts: readonly ResolvedFact[]): number =>
  facts.reduce((first, { until }) => Math.min(first, until), Infinity);

/**
 * Whether a missing master may have been replaced: a failover followed, and no line says whose it was. In
 * Redis 7.0, other nodes log only that the cluster is ok again.
 */
function mayBeReplaced({ failovers, all, mayHaveLog }: EndState, missed: readonly ResolvedFact[]): boolean {
  const from = firstTimeOf(missed);
  const ups = missed.some(({ kind }) => kind === 'declares')
    ? factsSince(all('clusterUp'), latestFact(all('clusterDown')))
    : [];
  return (
    failovers.some(({ old, first }) => first.at >= from && (old === null || mayHaveLog(old))) ||
    (ups.some(({ until }) => until >= from) && all('clusterDown').some(({ until }) => until >= from))
  );
}

function downOutcome(
  ending: EndState,
  kind: OutcomeKind,
  name: string,
  { ends, marks }: Absence,
): LogOutcome {
  const { did, got, all } = ending;
  const end = latestFact(ends);
  const repeats = end && end.kind !== 'stopped' ? did(name, end.kind) : [];
  const missed = strongestMarks([...marks, ...(end ? factsSince(got(name, 'unreachable'), end) : [])]);
  const from = firstTimeOf([...ends, ...marks]);
  const attempts =
    kind === 'ended'
      ? []
      : all('givesUp').filter(({ about, until }) => until >= from && (about ?? name) === name);
  const findings = [
    ...explainAbortedFailovers(ending, attempts),
    ...(end ? [] : explainSilence(ending, name)),
  ];
  if (kind !== 'ended' && missed.length > 0) findings.push({ kind: 'noSuccessor' });
  return createOutcome(
    kind,
    [name],
    [...withStopSignal(ending, name, ends), ...repeats, ...missed, ...attempts],
    {
      findings,
      warnings: warningsOfFailedStart(ending, end),
      ...((end?.kind === 'crashed' || end?.kind === 'startFailed') && { end: end.kind }),
    },
  );
}

function warningsOfFailedStart({ did, life }: EndState, end: ResolvedFact | undefined): LoggedWarning[] {
  if (end?.kind !== 'startFailed' || end.cause === 'config') return [];
  const start = latestFact(did(end.by, ...START_KINDS).filter(({ at }) => at <= end.at));
  return latestWarnings(life(end.by).warnings.filter(({ at }) => at >= (start?.at ?? 0) && at <= end.until));
}

/**
 * Returns the outcomes for a running process's own trouble: failed saves, TILT mode, and host names that do
 * not resolve.
 */
export function localTroubleOutcomes({ did }: EndState, { name }: StoryProcess): LogOutcome[] {
  const start = latestFact(did(name, ...START_KINDS));
  const unsaved = factsSince(did(name, 'saveFailed'), latestFact(did(name, 'saved', ...START_KINDS)));
  const tilts = factsSince(did(name, 'tilt'), latestFact(did(name, 'tiltEnds', ...START_KINDS)));
  const tiltEnd = latestFact(did(name, 'tiltEnds'));
  // No line says that a name resolves again, but a sentinel logs what it finds there.
  const found = latestFact(did(name, 'answers', 'namesMaster', 'tiltEnds', ...START_KINDS));
  const unresolved = factsSince(did(name, 'unresolved'), found);
  return [
    unsaved.length > 0 &&
      createOutcome('cannotSave', [name], [...unsaved, ...factsSince(did(name, 'stopFailed'), start)]),
    tilts.length > 0 && createOutcome('tilt', [name], tilts),
    tilts.length === 0 &&
      !!tiltEnd &&
      createOutcome('tiltOver', [name], [latestFact(did(name, 'tilt')), tiltEnd]),
    unresolved.length > 0 && createOutcome('unresolved', [name], unresolved),
  ].filter((one) => one !== false);
}

/**
 * Returns the outcomes for problems that are over: crashes, failed starts, restarts and silences after which
 * the process was seen again.
 */
export function recoveryOutcomes(ending: EndState): LogOutcome[] {
  const { all, did, got, life, absent, failovers, processes } = ending;
  const isToldAsDown = ({ by, kind }: ResolvedFact): boolean =>
    absent.get(by)?.ends.some((end) => end.kind === kind) ?? false;
  const earlier = all(...END_KINDS).filter((end) => !isToldAsDown(end));
  const crashes = earlier.filter(({ kind }) => kind === 'crashed');
  const failures = earlier.filter(({ kind }) => kind === 'startFailed');
  const restarts = processes.flatMap(({ name }) => {
    const own = did(name, ...START_KINDS).filter(({ at }) => life(name).restarts.has(at));
    return own.length > 0
      ? [...did(name, 'stopped').filter(({ at }) => at <= (own.at(-1)?.at ?? 0)), ...own]
      : got(name, 'seesRestart');
  });
  const back = [...new Set(all('answers').flatMap(({ about }) => about ?? []))].filter(
    (name) =>
      !absent.has(name) &&
      failureMarksOf(ending, name).length > 0 &&
      !failovers.some(({ old }) => old === name),
  );
  return [
    ...outcomeIfAny('crashed', crashes),
    ...outcomeIfAny('childCrashed', all('childCrashed')),
    ...outcomeIfAny('startFailed', failures, {
      warnings: warningsOfFailedStart(ending, latestFact(failures)),
      findings: stillWritesFindings(ending, latestFact(failures)),
    }),
    ...outcomeIfAny('restarted', restarts),
    ...outcomeIfAny(
      'answersAgain',
      back.flatMap((name) => strongestMarks(failureMarksOf(ending, name))),
    ),
  ];
}

const stillWritesFindings = ({ life }: EndState, fact: ResolvedFact | undefined): LogFinding[] =>
  fact && life(fact.by).wroteAt > fact.until
    ? [{ kind: 'stillWrites', name: fact.by, from: life(fact.by).wroteAt }]
    : [];
