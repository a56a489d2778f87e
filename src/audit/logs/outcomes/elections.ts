// Explains failovers that were given up: the election was lost, or the chosen replica was not promoted.
// Source: src/engine/SPEC.md (Q6, Q7). Boundary: a reason rests only on the votes that the log shows, and
// says so.
import { groupBy } from '../../../runs/lists.ts';
import { latestFact, factsSince } from '../factIndex.ts';
import type { ResolvedFact } from '../factIndex.ts';
import type { LogFinding, LogOutcome } from '../types.ts';
import type { VoteTally } from '../votes.ts';
import { failureMarksOf, createOutcome } from './endState.ts';
import type { EndState } from './endState.ts';

/**
 * Returns one outcome for each master with failover attempts that were given up. Attempts that an outcome in
 * `found` already has as evidence are skipped.
 */
export function abortedFailoverOutcomes(ending: EndState, found: readonly LogOutcome[]): LogOutcome[] {
  const isTold = (attempt: ResolvedFact): boolean =>
    found.some(({ evidence }) =>
      evidence.some(
        ({ kind, about, cause }) => kind === 'givesUp' && about === attempt.about && cause === attempt.cause,
      ),
    );
  const untold = ending.all('givesUp').filter((attempt) => !isTold(attempt));
  return [...groupBy(untold, ({ about }) => about)].map(([master, attempts]) => {
    const isLasting = master !== null && isStillFailed(ending, master, attempts);
    const findings = explainAbortedFailovers(ending, attempts);
    if (isLasting) findings.push({ kind: 'noSuccessor' });
    const names = attempts.map(({ by }) => by);
    return createOutcome('failoverAborted', names, attempts, { other: master, findings, isLasting });
  });
}

/**
 * Whether a master is still down at the end of a log excerpt that begins after it was marked as failed. A
 * failover attempt that nobody ordered proves that it was down, since a sentinel replaces a running master
 * only on command.
 */
function isStillFailed(ending: EndState, master: string, attempts: readonly ResolvedFact[]): boolean {
  const { did, got, life, failovers, mayHaveLog } = ending;
  const attempt = latestFact(attempts.filter(({ by }) => did(by, 'ordered').length === 0));
  if (!attempt || failureMarksOf(ending, master).length > 0) return false;
  const isBack =
    got(master, 'answers', 'seesRestart').length > 0 ||
    life(master).wroteAt > attempt.until ||
    factsSince(got(master, 'copyBegins', 'caughtUp'), attempt).length > 0;
  return !isBack && !failovers.some(({ old }) => old === master || old === null || mayHaveLog(old));
}

/** Explains the last lost election among these attempts, and names each replica that was chosen and not promoted. */
export function explainAbortedFailovers(ending: EndState, attempts: readonly ResolvedFact[]): LogFinding[] {
  const unpromoted = [...groupBy(attempts, ({ chosen }) => chosen)].flatMap(
    ([name, timeouts]): LogFinding[] =>
      name === null ? [] : [{ kind: 'notPromoted', name, names: [...new Set(timeouts.map(({ by }) => by))] }],
  );
  return [...unpromoted, ...explainLostElection(ending, attempts)];
}

function explainLostElection(ending: EndState, attempts: readonly ResolvedFact[]): LogFinding[] {
  const attempt = latestFact(attempts.filter(({ cause }) => cause === 'notElected'));
  if (!attempt) return [];
  const { by: name, votes, clusterVotes } = attempt;
  if (clusterVotes) return [{ kind: 'clusterVotes', name, ...clusterVotes }];
  if (!votes) return [];
  const silent = silentSentinels(ending, attempt);
  const rule: LogFinding =
    silent.length > 0 ? { kind: 'needsMajority', names: silent } : { kind: 'leaderRule' };
  const count = voteCountFinding(name, votes);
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

function voteCountFinding(
  name: string,
  { epoch, total, forWriter, forRival, hasOwnVote }: VoteTally,
): LogFinding {
  if (total === 0) return { kind: 'noVotes', name };
  if (forWriter === null) return { kind: 'unattributedVotes', name, epoch, votes: total };
  const own = { name, epoch, votes: forWriter };
  if (forRival > forWriter) return { kind: 'outvoted', ...own, otherVotes: forRival };
  if (forRival > 0) return { kind: 'splitVote', ...own, otherVotes: total - forWriter };
  return { kind: forWriter === 1 && hasOwnVote ? 'ownVoteOnly' : 'votesReceived', ...own };
}

const silentSentinels = ({ absent, process }: EndState, attempt: ResolvedFact): string[] =>
  [...absent]
    .filter(([, { marks }]) => marks.some(({ at }) => at <= attempt.until))
    .flatMap(([name]) => (process(name)?.role === 'sentinel' ? name : []));
