// Builds the summary of a log story: the outcome of each thing that happened, the most serious first.
// Boundary: an outcome says only what the lines show. None says that all is well, since a dead process logs
// nothing.
import { isOpen, outcomeKinds, toneOf } from '../kinds';
import { since } from '../seen';
import type { Questions, Seen } from '../seen';
import type { Outcome } from '../types';
import { lastOf } from '../warnings';
import { ofCluster } from './cluster';
import { ofAbortedFailovers } from './elections';
import { endingOf, outcome } from './ending';
import type { Ending } from './ending';
import { ofFailovers } from './failovers';
import { ofKeys } from './keys';
import { ofAbsent, ofOwnTrouble, ofReturns } from './processes';
import { ofReplica } from './replicas';
import { ofSentinelTrouble } from './sentinels';
import { ofStrayKeys } from './strayKeys';

const rankOf = (one: Outcome): number =>
  outcomeKinds.indexOf(one.kind) + (isOpen(one) ? 0 : outcomeKinds.length);

/** Returns all outcomes of the logs, with the headline first. There is always at least one. */
export function outcomesOf(
  questions: Questions,
  lineCount: number,
  eventCount: number,
): [Outcome, ...Outcome[]] {
  const ending = endingOf(questions);
  const emptied = ofKeys(ending);
  const isEmptied = ({ kind, names, other }: Outcome): boolean =>
    (kind === 'resynced' || kind === 'newMaster') &&
    emptied.some((one) => one.names.some((name) => name === other || names.includes(name)));
  const found = [
    ...emptied,
    ...ofStrayKeys(ending),
    ...ofCluster(ending),
    ...ofAbsent(ending),
    ...ofFailovers(ending),
    ...ending.present.flatMap((one) => [...ofReplica(ending, one), ...ofOwnTrouble(ending, one)]),
    ...ofReturns(ending),
    ...ofSentinelTrouble(ending),
  ].filter((one) => !isEmptied(one));
  found.push(...ofAbortedFailovers(ending, found));
  const warned = ofWarnings(ending, found);
  const [first, ...others] = [...found, ...warned].toSorted((a, b) => rankOf(a) - rankOf(b));
  if (!first) return [ofNoEnding(ending, lineCount, eventCount)];
  // Warnings that are not the headline come right below it.
  return [first, ...others.toSorted((a, b) => Number(warned.includes(b)) - Number(warned.includes(a)))];
}

function ofWarnings({ processes, life }: Ending, found: readonly Outcome[]): Outcome[] {
  const shown = new Set(found.flatMap(({ warnings }) => warnings.map(({ gist }) => gist)));
  const all = processes.flatMap(({ name }) => life(name).warnings).filter(({ gist }) => !shown.has(gist));
  return all.length > 0
    ? [
        outcome(
          'warned',
          all.map(({ name }) => name),
          [],
          { warnings: lastOf(all) },
        ),
      ]
    : [];
}

/**
 * Returns the outcome for logs in which no other was found: `unclear` if they show some trouble, and
 * otherwise `calm`.
 */
function ofNoEnding({ facts, span, did }: Ending, lineCount: number, count: number): Outcome {
  // Valkey logs that it is in a minority until the cluster has been created.
  const isOver = (fact: Seen): boolean =>
    fact.kind === 'inMinority' && since(did(fact.by, 'clusterUp'), fact).length > 0;
  const troubles = facts
    .filter((fact) => !isOver(fact))
    .filter(({ kind }) => kind === 'replicaLost' || ['failed', 'suspected', 'asking'].includes(toneOf(kind)));
  const findings = [
    ...(span.from < span.to ? [{ kind: 'read', ...span } as const] : []),
    { kind: 'noAllClear' } as const,
  ];
  return troubles.length > 0
    ? outcome('unclear', [], troubles.slice(-3), { findings })
    : outcome('calm', [], facts.slice(-3), { findings, count, lineCount });
}
