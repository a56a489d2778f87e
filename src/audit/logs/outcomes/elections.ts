// Explains failovers that were given up: the election was lost, or the chosen replica was not promoted.
// Source: src/engine/SPEC.md (Q6, Q7). Boundary: a reason rests only on the votes that the log shows, and
// says so.
import { grouped, latest, since } from '../seen';
import type { Seen } from '../seen';
import type { Finding, Outcome } from '../types';
import type { VoteTally } from '../votes';
import { marksOf, outcome } from './ending';
import type { Ending } from './ending';

/**
 * Returns one outcome for each master with failover attempts that were given up. Attempts that an outcome in
 * `found` already has as evidence are skipped.
 */
export function ofAbortedFailovers(ending: Ending, found: readonly Outcome[]): Outcome[] {
  const isTold = (attempt: Seen): boolean =>
    found.some(({ evidence }) =>
      evidence.some(
        ({ kind, about, cause }) => kind === 'givesUp' && about === attempt.about && cause === attempt.cause,
      ),
    );
  const untold = ending.all('givesUp').filter((attempt) => !isTold(attempt));
  return [...grouped(untold, ({ about }) => about)].map(([master, attempts]) => {
    const isLasting = master !== null && isStillFailed(ending, master, attempts);
    const findings = whyAborted(ending, attempts);
    if (isLasting) findings.push({ kind: 'noSuccessor' });
    const names = attempts.map(({ by }) => by);
    return outcome('failoverAborted', names, attempts, { other: master, findings, isLasting });
  });
}

/**
 * Whether a master is still down, in an excerpt that begins after it was marked as failed. An attempt proves
 * that it was down, since a sentinel fails over a running master only on command.
 */
function isStillFailed(ending: Ending, master: string, attempts: readonly Seen[]): boolean {
  const { did, got, life, failovers, mayHaveLog } = ending;
  const attempt = latest(attempts.filter(({ by }) => did(by, 'ordered').length === 0));
  if (!attempt || marksOf(ending, master).length > 0) return false;
  const isBack =
    got(master, 'answers', 'seesRestart').length > 0 ||
    life(master).wroteAt > attempt.until ||
    since(got(master, 'copyBegins', 'caughtUp'), attempt).length > 0;
  return !isBack && !failovers.some(({ old }) => old === master || old === null || mayHaveLog(old));
}

/** Explains the last lost election among these attempts, and names each replica that was chosen and not promoted. */
export function whyAborted(ending: Ending, attempts: readonly Seen[]): Finding[] {
  const unpromoted = [...grouped(attempts, ({ chosen }) => chosen)].flatMap(([name, timeouts]): Finding[] =>
    name === null ? [] : [{ kind: 'notPromoted', name, names: [...new Set(timeouts.map(({ by }) => by))] }],
  );
  return [...unpromoted, ...whyNotElected(ending, attempts)];
}

function whyNotElected(ending: Ending, attempts: readonly Seen[]): Finding[] {
  const attempt = latest(attempts.filter(({ cause }) => cause === 'notElected'));
  if (!attempt) return [];
  const { by: name, votes, clusterVotes } = attempt;
  if (clusterVotes) return [{ kind: 'clusterVotes', name, ...clusterVotes }];
  if (!votes) return [];
  const silent = silentSentinels(ending, attempt);
  const rule: Finding = silent.length > 0 ? { kind: 'needsMajority', names: silent } : { kind: 'leaderRule' };
  const count = countOf(name, votes);
  const { epoch, latestEpoch, forWriter, forRival, quorum, isDisturbed } = votes;
  if (latestEpoch > epoch) return [count, { kind: 'laterEpoch', epoch: latestEpoch }, rule];
  if (!forWriter || forRival > 0) return [count, rule];
  if (quorum !== null && forWriter < quorum) return [count, { kind: 'belowQuorum', quorum }, rule];
  if (forWriter === 1 || isDisturbed) return [count, rule];
  // N votes fall short of a majority only if there are 2 N or more sentinels.
  const bound = { votes: forWriter, sentinels: 2 * forWriter };
  return [
    count,
    rule,
    quorum === null ? { kind: 'quorumOrMajority', ...bound } : { kind: 'noMajority', quorum, ...bound },
  ];
}

function countOf(name: string, { epoch, total, forWriter, forRival, hasOwnVote }: VoteTally): Finding {
  if (total === 0) return { kind: 'noVotes', name };
  if (forWriter === null) return { kind: 'unattributedVotes', name, epoch, votes: total };
  const own = { name, epoch, votes: forWriter };
  if (forRival > forWriter) return { kind: 'outvoted', ...own, otherVotes: forRival };
  if (forRival > 0) return { kind: 'splitVote', ...own, otherVotes: total - forWriter };
  return { kind: forWriter === 1 && hasOwnVote ? 'ownVoteOnly' : 'votesReceived', ...own };
}

const silentSentinels = ({ absent, process }: Ending, attempt: Seen): string[] =>
  [...absent]
    .filter(([, { marks }]) => marks.some(({ at }) => at <= attempt.until))
    .flatMap(([name]) => (process(name)?.role === 'sentinel' ? name : []));
