// Polls the worker with a query about the run while a component is mounted. It skips a poll if the run has
// not changed.
import { useEffect, useState } from 'react';
import { controls } from '../../store/index.ts';
import type { AnswerTo, Question, RunStores } from '../../store/index.ts';
import { useRunStores } from './runStores.tsx';

const DEFAULT_POLL_INTERVAL_MS = 250;

/**
 * Returns a key that changes whenever an answer may have changed: with the time, an action, or another run.
 */
function runChangeKey({ live, state }: RunStores): string {
  const { run, strip, isJumping } = state.getState();
  return `${run?.number} ${live.getState().at} ${strip.actions.length} ${isJumping}`;
}

/**
 * Polls the run with a query, and returns the latest answer, or null while there is none. Queries are
 * compared by content, so `question` may be a new object on each render. Null asks nothing.
 */
export function useQuery<Q extends Question>(
  question: Q | null,
  everyMs = DEFAULT_POLL_INTERVAL_MS,
): AnswerTo<Q> | null {
  const stores = useRunStores();
  const questionJson = JSON.stringify(question);
  const [latest, setLatest] = useState<{ questionJson: string; answer: AnswerTo<Q> | null } | null>(null);
  useEffect(() => {
    let isActive = true;
    let isPending = false;
    let answeredKey = '';
    let jumps = 0;
    const poll = async () => {
      const runKey = `${jumps} ${runChangeKey(stores)}`;
      if (isPending || runKey === answeredKey) return;
      isPending = true;
      const answer = await controls.query(stores, JSON.parse(questionJson) as Q);
      isPending = false;
      if (!isActive) return;
      answeredKey = runKey;
      setLatest({ questionJson, answer });
    };
    if (questionJson === 'null') return;
    // During a jump in time the worker answers for an earlier instant. So each jump causes a new query, even
    // if it ends at the same time as before.
    const stop = stores.frames.subscribe(({ reset }) => void (jumps += Number(reset)));
    void poll();
    const timer = setInterval(() => void poll(), everyMs);
    return () => {
      isActive = false;
      stop();
      clearInterval(timer);
    };
  }, [stores, questionJson, everyMs]);
  return latest?.questionJson === questionJson ? latest.answer : null;
}
