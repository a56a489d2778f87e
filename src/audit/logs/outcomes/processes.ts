// Finds the outcomes about single processes: one has stopped, fallen silent or come back, or has local
// trouble such as a failed save.
import type { OutcomeKind } from '../kinds';
import { grouped, latest, since } from '../seen';
import type { Seen } from '../seen';
import type { Finding, Outcome, Process, Warning } from '../types';
import { lastOf } from '../warnings';
import { whyAborted } from './elections';
import { ENDS, marksOf, outcome, outcomeIfAny, silenceOf, STARTS, strongest, withSignal } from './ending';
import type { Absence, Ending } from './ending';

/** Returns the outcomes for the processes that have ended or are marked as failed at the end of the logs. */
export function ofAbsent(ending: Ending): Outcome[] {
  const { absent, life } = ending;
  return [...grouped([...absent], ([name, absence]) => kindOf(ending, name, absence))].flatMap(
    ([key, group]) => {
      const kind = key as OutcomeKind | null;
      if (kind === null) return [];
      if (kind === 'masterDown' || kind === 'masterSilent' || kind === 'ended')
        return group.map(([name, absence]) => ofDown(ending, kind, name, absence));
      const names = group.map(([name]) => name);
      const facts = group.flatMap(([name, { ends, marks }]) =>
        ends.length > 0 ? withSignal(ending, name, ends) : strongest(marks),
      );
      const findings =
        kind === 'marked'
          ? names.map((name): Finding => ({ kind: 'stillWrites', name, from: life(name).wroteAt }))
          : [];
      // The title already mentions a shutdown.
      return [
        outcome(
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
function kindOf(ending: Ending, name: string, { ends, marks, writes }: Absence): OutcomeKind | null {
  const { replaced, promotions, process, got } = ending;
  const end = latest(ends);
  if (replaced.has(name)) return end?.kind === 'startFailed' ? 'ended' : null;
  if (writes) return 'marked';
  const isMaster =
    (process(name)?.role === 'master' || promotions.has(name)) && !mayBeReplaced(ending, [...ends, ...marks]);
  if (end?.kind === 'stopped') {
    const isMissed = marks.length + since(got(name, 'unreachable'), end).length > 0;
    return isMaster && isMissed ? 'masterDown' : 'shutDown';
  }
  if (!isMaster) return end ? 'ended' : 'silent';
  return end || marks.some(({ kind }) => kind === 'declares') ? 'masterDown' : 'masterSilent';
}

const firstTimeOf = (facts: readonly Seen[]): number =>
  facts.reduce((first, { until }) => Math.min(first, until), Infinity);

/**
 * Whether a missing master may have been replaced: a failover followed, and no line says whose it was. In
 * Redis 7.0, other nodes log only that the cluster is ok again.
 */
function mayBeReplaced({ failovers, all, mayHaveLog }: Ending, missed: readonly Seen[]): boolean {
  const from = firstTimeOf(missed);
  const ups = missed.some(({ kind }) => kind === 'declares')
    ? since(all('clusterUp'), latest(all('clusterDown')))
    : [];
  return (
    failovers.some(({ old, first }) => first.at >= from && (old === null || mayHaveLog(old))) ||
    (ups.some(({ until }) => until >= from) && all('clusterDown').some(({ until }) => until >= from))
  );
}

function ofDown(ending: Ending, kind: OutcomeKind, name: string, { ends, marks }: Absence): Outcome {
  const { did, got, all } = ending;
  const end = latest(ends);
  const repeats = end && end.kind !== 'stopped' ? did(name, end.kind) : [];
  const missed = strongest([...marks, ...(end ? since(got(name, 'unreachable'), end) : [])]);
  const from = firstTimeOf([...ends, ...marks]);
  const attempts =
    kind === 'ended'
      ? []
      : all('givesUp').filter(({ about, until }) => until >= from && (about ?? name) === name);
  const findings = [...whyAborted(ending, attempts), ...(end ? [] : silenceOf(ending, name))];
  if (kind !== 'ended' && missed.length > 0) findings.push({ kind: 'noSuccessor' });
  return outcome(kind, [name], [...withSignal(ending, name, ends), ...repeats, ...missed, ...attempts], {
    findings,
    warnings: warningsOfStart(ending, end),
    ...((end?.kind === 'crashed' || end?.kind === 'startFailed') && { end: end.kind }),
  });
}

function warningsOfStart({ did, life }: Ending, end: Seen | undefined): Warning[] {
  if (end?.kind !== 'startFailed' || end.cause === 'config') return [];
  const start = latest(did(end.by, ...STARTS).filter(({ at }) => at <= end.at));
  return lastOf(life(end.by).warnings.filter(({ at }) => at >= (start?.at ?? 0) && at <= end.until));
}

/**
 * Returns the outcomes for a running process's own trouble: failed saves, TILT mode, and host names that do
 * not resolve.
 */
export function ofOwnTrouble({ did }: Ending, { name }: Process): Outcome[] {
  const start = latest(did(name, ...STARTS));
  const unsaved = since(did(name, 'saveFailed'), latest(did(name, 'saved', ...STARTS)));
  const tilts = since(did(name, 'tilt'), latest(did(name, 'tiltEnds', ...STARTS)));
  const tiltEnd = latest(did(name, 'tiltEnds'));
  // No line says that a name resolves again, but a sentinel logs what it finds there.
  const found = latest(did(name, 'answers', 'namesMaster', 'tiltEnds', ...STARTS));
  const unresolved = since(did(name, 'unresolved'), found);
  return [
    unsaved.length > 0 &&
      outcome('cannotSave', [name], [...unsaved, ...since(did(name, 'stopFailed'), start)]),
    tilts.length > 0 && outcome('tilt', [name], tilts),
    tilts.length === 0 && !!tiltEnd && outcome('tiltOver', [name], [latest(did(name, 'tilt')), tiltEnd]),
    unresolved.length > 0 && outcome('unresolved', [name], unresolved),
  ].filter((one) => one !== false);
}

/**
 * Returns the outcomes for trouble that is over: crashes, failed starts, restarts and silences after which
 * the process was seen again.
 */
export function ofReturns(ending: Ending): Outcome[] {
  const { all, did, got, life, absent, failovers, processes } = ending;
  const isToldAsDown = ({ by, kind }: Seen): boolean =>
    absent.get(by)?.ends.some((end) => end.kind === kind) ?? false;
  const earlier = all(...ENDS).filter((end) => !isToldAsDown(end));
  const crashes = earlier.filter(({ kind }) => kind === 'crashed');
  const failures = earlier.filter(({ kind }) => kind === 'startFailed');
  const restarts = processes.flatMap(({ name }) => {
    const own = did(name, ...STARTS).filter(({ at }) => life(name).restarts.has(at));
    return own.length > 0
      ? [...did(name, 'stopped').filter(({ at }) => at <= (own.at(-1)?.at ?? 0)), ...own]
      : got(name, 'seesRestart');
  });
  const back = [...new Set(all('answers').flatMap(({ about }) => about ?? []))].filter(
    (name) =>
      !absent.has(name) && marksOf(ending, name).length > 0 && !failovers.some(({ old }) => old === name),
  );
  return [
    ...outcomeIfAny('crashed', crashes),
    ...outcomeIfAny('childCrashed', all('childCrashed')),
    ...outcomeIfAny('startFailed', failures, {
      warnings: warningsOfStart(ending, latest(failures)),
      findings: laterLineOf(ending, latest(failures)),
    }),
    ...outcomeIfAny('restarted', restarts),
    ...outcomeIfAny(
      'answersAgain',
      back.flatMap((name) => strongest(marksOf(ending, name))),
    ),
  ];
}

const laterLineOf = ({ life }: Ending, fact: Seen | undefined): Finding[] =>
  fact && life(fact.by).wroteAt > fact.until
    ? [{ kind: 'stillWrites', name: fact.by, from: life(fact.by).wroteAt }]
    : [];
