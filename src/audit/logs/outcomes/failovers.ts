// Finds the outcomes about completed failovers: how many there were, the steps of each one that still holds,
// and the steps of the last one that followed a failure.
import { groupBy } from '../../../runs/lists.ts';
import { isLater, latestFact, factsSince } from '../factIndex.ts';
import type { ResolvedFact } from '../factIndex.ts';
import type { LogFinding, LogOutcome } from '../types.ts';
import {
  END_KINDS,
  failoversIn,
  failureMarksOf,
  SAME_TROUBLE_MS,
  createOutcome,
  explainSilence,
  START_KINDS,
  strongestMarks,
  withStopSignal,
} from './endState.ts';
import type { EndState, LoggedFailover } from './endState.ts';

/** How many of the latest failovers are searched. The limit keeps the time linear in a log with very many. */
const MAX_SEARCHED_FAILOVERS = 50;

export function failoverOutcomes(ending: EndState): LogOutcome[] {
  const count = failoverCountOutcomes(ending);
  const holding = [...ending.promotions.values()].toSorted((a, b) => b.first.at - a.first.at);
  const failure = ending.failovers
    .slice(-MAX_SEARCHED_FAILOVERS)
    .findLast((one) => isAfterFailure(takeoverOutcome(ending, one)));
  const undone = failure && !holding.includes(failure) ? [failure] : [];
  // An undone failover is listed before the one that undid it, but is never the headline.
  const told =
    count.length > 0 ? [...undone, ...holding] : [...holding, ...(holding.length > 0 ? undone : [])];
  return [...count, ...told.map((one) => takeoverOutcome(ending, one))];
}

const isAfterFailure = ({ evidence, findings }: LogOutcome): boolean =>
  evidence.some(({ kind }) => kind === 'declares' || kind === 'suspects' || END_KINDS.includes(kind)) ||
  (findings.some(({ kind }) => kind === 'failover') && !evidence.some(({ kind }) => kind === 'ordered'));

/**
 * Returns an outcome with the number of failovers, if there were several. Two logs may have different names
 * for one new master, so it counts those in a single log, or the servers' own promotions, whichever is more.
 */
function failoverCountOutcomes({ facts, all }: EndState): LogOutcome[] {
  const [most = []] = [all('promoted'), ...groupBy(facts, ({ writer }) => writer).values()]
    .map((some) => failoversIn(some).failovers)
    .toSorted((a, b) => b.length - a.length);
  const from = most[0]?.first.at ?? 0;
  const to = most.at(-1)?.first.at ?? 0;
  const more = { count: most.length, findings: [{ kind: 'firstAndLast', from, to } as const] };
  return most.length > 1
    ? [
        createOutcome(
          'failovers',
          most.map(({ name }) => name),
          [],
          more,
        ),
      ]
    : [];
}

function takeoverOutcome(ending: EndState, { name, old, first }: LoggedFailover): LogOutcome {
  const { failovers, isGone, did, got, all, process } = ending;
  const previous = failovers.findLast(
    (one) => one.first.at < first.at && (one.name === old || one.old === name),
  );
  const from = previous?.first.at ?? -Infinity;
  /**
   * Returns the facts between the previous failover and this one. Repeats from before the previous one are
   * not counted.
   */
  const before = (facts: readonly ResolvedFact[]): ResolvedFact[] =>
    facts
      .filter(({ at, until }) => at <= first.at && until > from)
      .map((fact) => (fact.at > from ? fact : { ...fact, at: Math.min(fact.until, first.at), count: 1 }));
  const orders = before(all('ordered')).filter(
    ({ by, until }) =>
      first.at - until < SAME_TROUBLE_MS && (by === name || by === old || process(by)?.role === 'sentinel'),
  );
  const lost = latestFact(before(did(name, 'linkLost')));
  // The duration is given only if both of its ends are from one log, and so from one clock.
  const isTimed =
    lost &&
    first.kind === 'promoted' &&
    lost.until < first.at &&
    isLater(lost, latestFact(before(did(name, 'copyDone', 'caughtUp', ...START_KINDS))));
  const findings: LogFinding[] = isTimed ? [{ kind: 'failover', from: lost.until, to: first.at }] : [];
  if (!isTimed && failovers.length > 1) findings.push({ kind: 'loggedAt', from: first.at });
  if (old === null) return createOutcome('tookOver', [name], [...orders, first], { findings });
  const marks = strongestMarks(
    factsSince(
      before(failureMarksOf(ending, old)),
      latestFact(got(old, 'answers').filter(({ until }) => until <= first.at)),
    ),
  );
  const ends = factsSince(before(did(old, ...END_KINDS)), latestFact(before(did(old, ...START_KINDS))));
  const rejoin = did(old, 'follows').find(({ about, at }) => about === name && at >= first.at);
  if (marks.length > 0) findings.push(...explainSilence(ending, old));
  const wasBack = failovers.some((one) => one.name === old && one.first.at > first.at);
  if (isGone(old) && !wasBack && !ending.mayHaveLog(old)) findings.push({ kind: 'notBack', name: old });
  const facts = [
    ...withStopSignal(ending, old, ends),
    ...marks,
    ...orders,
    { ...first, count: 1 },
    rejoin === first ? undefined : rejoin,
  ];
  return createOutcome('tookOver', [name], facts, { other: old, findings });
}
