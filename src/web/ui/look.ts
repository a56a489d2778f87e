// Polls the worker with a query about the run while a component is mounted. It skips a poll if the run has
// not changed.
import { useEffect, useState } from 'react';
import { controls } from '../store';
import type { AnswerTo, Question, RunStores } from '../store';
import { useRunStores } from './runStores';

const USUALLY_MS = 250;

/**
 * Returns a key that changes whenever an answer may have changed: with the time, an action, or another run.
 */
function momentOf({ live, state }: RunStores): string {
  const { run, strip, isJumping } = state.getState();
  return `${run?.number} ${live.getState().at} ${strip.actions.length} ${isJumping}`;
}

/**
 * Polls the run with a query, and returns the latest answer, or null while there is none. Queries are
 * compared by content, so `question` may be a new object on each render. Null asks nothing.
 */
export function useLook<Q extends Question>(question: Q | null, everyMs = USUALLY_MS): AnswerTo<Q> | null {
  const stores = useRunStores();
  const asked = JSON.stringify(question);
  const [seen, setSeen] = useState<{ asked: string; answer: AnswerTo<Q> | null } | null>(null);
  useEffect(() => {
    let wanted = true;
    let asking = false;
    let moment = '';
    let jumps = 0;
    const look = async () => {
      const now = `${jumps} ${momentOf(stores)}`;
      if (asking || now === moment) return;
      asking = true;
      const answer = await controls.look(stores, JSON.parse(asked) as Q);
      asking = false;
      if (!wanted) return;
      moment = now;
      setSeen({ asked, answer });
    };
    if (asked === 'null') return;
    // During a jump in time the worker answers for an earlier instant. So each jump causes a new query, even
    // if it ends at the same time as before.
    const stop = stores.frames.subscribe(({ reset }) => void (jumps += Number(reset)));
    void look();
    const timer = setInterval(() => void look(), everyMs);
    return () => {
      wanted = false;
      stop();
      clearInterval(timer);
    };
  }, [stores, asked, everyMs]);
  return seen?.asked === asked ? seen.answer : null;
}
