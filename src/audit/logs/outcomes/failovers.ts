// How many failovers the logs show, and the steps of each one that still holds and of the last one after a failure.
import { grouped, isLater, latest, since } from '../seen';
import type { Seen } from '../seen';
import type { Finding, Outcome } from '../types';
import {
  ENDS,
  failoversIn,
  marksOf,
  NEAR_MS,
  outcome,
  silenceOf,
  STARTS,
  strongest,
  withSignal,
} from './ending';
import type { Ending, Failover } from './ending';

/** Keeps the search linear in a log with very many failovers. */
const MOST_SEARCHED = 50;

export function ofFailovers(ending: Ending): Outcome[] {
  const count = ofCount(ending);
  const holding = [...ending.promotions.values()].toSorted((a, b) => b.first.at - a.first.at);
  const failure = ending.failovers
    .slice(-MOST_SEARCHED)
    .findLast((one) => isAfterFailure(ofFailover(ending, one)));
  const undone = failure && !holding.includes(failure) ? [failure] : [];
  // It comes before the failover that undid it, but is never the headline.
  const told =
    count.length > 0 ? [...undone, ...holding] : [...holding, ...(holding.length > 0 ? undone : [])];
  return [...count, ...told.map((one) => ofFailover(ending, one))];
}

const isAfterFailure = ({ evidence, findings }: Outcome): boolean =>
  evidence.some(({ kind }) => kind === 'declares' || kind === 'suspects' || ENDS.includes(kind)) ||
  (findings.some(({ kind }) => kind === 'failover') && !evidence.some(({ kind }) => kind === 'ordered'));

/** Two logs may call one new master by two names. So this counts what a single log saw, or the servers' own promotions. */
function ofCount({ facts, all }: Ending): Outcome[] {
  const [most = []] = [all('promoted'), ...grouped(facts, ({ writer }) => writer).values()]
    .map((some) => failoversIn(some).failovers)
    .toSorted((a, b) => b.length - a.length);
  const from = most[0]?.first.at ?? 0;
  const to = most.at(-1)?.first.at ?? 0;
  const more = { count: most.length, findings: [{ kind: 'firstAndLast', from, to } as const] };
  return most.length > 1
    ? [
        outcome(
          'failovers',
          most.map(({ name }) => name),
          [],
          more,
        ),
      ]
    : [];
}

function ofFailover(ending: Ending, { name, old, first }: Failover): Outcome {
  const { failovers, isGone, did, got, all, process } = ending;
  const previous = failovers.findLast(
    (one) => one.first.at < first.at && (one.name === old || one.old === name),
  );
  const from = previous?.first.at ?? -Infinity;
  /** Repeats from an earlier failover are left out. */
  const before = (facts: readonly Seen[]): Seen[] =>
    facts
      .filter(({ at, until }) => at <= first.at && until > from)
      .map((fact) => (fact.at > from ? fact : { ...fact, at: Math.min(fact.until, first.at), count: 1 }));
  const orders = before(all('ordered')).filter(
    ({ by, until }) =>
      first.at - until < NEAR_MS && (by === name || by === old || process(by)?.role === 'sentinel'),
  );
  const lost = latest(before(did(name, 'linkLost')));
  // Both ends are from one log, and so from one clock.
  const isTimed =
    lost &&
    first.kind === 'promoted' &&
    lost.until < first.at &&
    isLater(lost, latest(before(did(name, 'copyDone', 'caughtUp', ...STARTS))));
  const findings: Finding[] = isTimed ? [{ kind: 'failover', from: lost.until, to: first.at }] : [];
  if (!isTimed && failovers.length > 1) findings.push({ kind: 'loggedAt', from: first.at });
  if (old === null) return outcome('tookOver', [name], [...orders, first], { findings });
  const marks = strongest(
    since(before(marksOf(ending, old)), latest(got(old, 'answers').filter(({ until }) => until <= first.at))),
  );
  const ends = since(before(did(old, ...ENDS)), latest(before(did(old, ...STARTS))));
  const rejoin = did(old, 'follows').find(({ about, at }) => about === name && at >= first.at);
  if (marks.length > 0) findings.push(...silenceOf(ending, old));
  const wasBack = failovers.some((one) => one.name === old && one.first.at > first.at);
  if (isGone(old) && !wasBack && !ending.mayHaveLog(old)) findings.push({ kind: 'notBack', name: old });
  const facts = [
    ...withSignal(ending, old, ends),
    ...marks,
    ...orders,
    { ...first, count: 1 },
    rejoin === first ? undefined : rejoin,
  ];
  return outcome('tookOver', [name], facts, { other: old, findings });
}
