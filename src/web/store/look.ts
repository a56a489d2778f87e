// Questions to a run, and the promises of their answers. Answers come in the order of the questions. Boundary: keeps no answers.
import type { Answer } from '../../engine';
import type { ClientTotals } from '../../engine/survey/view';
import type { FromWorker, RunNumber } from '../../worker/protocol';

/** A run as it can be shared: everything that computes it again up to the present instant, and its hash there. */
export type RunRecord = Pick<Extract<FromWorker, { type: 'hash' }>, 'hash' | 'triple'>;
type Answered = Answer | ClientTotals | RunRecord | null;
type Settle = (answer: Answered) => void;

/** The questions that wait for an answer, by run, in order. */
const waiting = new Map<RunNumber, Settle[]>();

/** Resolves with null when the run is closed before it answers. */
export const answerFrom = (run: RunNumber): Promise<Answered> =>
  new Promise((resolve) => waiting.set(run, [...(waiting.get(run) ?? []), resolve]));

export function answered(message: Extract<FromWorker, { type: 'seen' | 'hash' }>): void {
  const { run } = message;
  const [first, ...others] = waiting.get(run) ?? [];
  waiting.set(run, others);
  first?.(message.type === 'hash' ? message : (message.totals ?? message.answer));
}

/** Settles the questions to runs that are not open any more. */
export function forgetAllBut(runs: readonly (RunNumber | undefined)[]): void {
  for (const [run, settles] of waiting) {
    if (runs.includes(run)) continue;
    waiting.delete(run);
    for (const settle of settles) settle(null);
  }
}
