// Matches the worker's answers to pending queries. Answers arrive in the order of the queries, so each run
// has a queue of promises.
// Boundary: caches no answers.
import type { Answer } from '../../engine';
import type { ClientTotals } from '../../engine/survey/view';
import type { FromWorker, RunNumber } from '../../worker/protocol';

/**
 * A run in shareable form: everything needed to replay it up to the current instant, and its hash at that
 * instant.
 */
export type RunRecord = Pick<Extract<FromWorker, { type: 'hash' }>, 'hash' | 'triple'>;
type Answered = Answer | ClientTotals | RunRecord | null;
type Settle = (answer: Answered) => void;

/** The resolvers of the unanswered queries of each run, oldest first. */
const waiting = new Map<RunNumber, Settle[]>();

/**
 * Returns a promise for the answer to the query that is sent next. It resolves with null if the run is closed
 * first.
 */
export const answerFrom = (run: RunNumber): Promise<Answered> =>
  new Promise((resolve) => waiting.set(run, [...(waiting.get(run) ?? []), resolve]));

/** Resolves a run's oldest pending query with the worker's answer. */
export function answered(message: Extract<FromWorker, { type: 'seen' | 'hash' }>): void {
  const { run } = message;
  const [first, ...others] = waiting.get(run) ?? [];
  waiting.set(run, others);
  first?.(message.type === 'hash' ? message : (message.totals ?? message.answer));
}

/** Resolves all pending queries with null, except those to the given runs. */
export function forgetAllBut(runs: readonly (RunNumber | undefined)[]): void {
  for (const [run, resolvers] of waiting) {
    if (runs.includes(run)) continue;
    waiting.delete(run);
    for (const resolve of resolvers) resolve(null);
  }
}
