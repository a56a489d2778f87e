// Asks a question again while its panel is shown: at most so often, and not while nothing changes.
import { useEffect, useState } from 'react';
import { controls } from '../store';
import type { AnswerTo, Question, RunStores } from '../store';
import { useRunStores } from './runStores';

const USUALLY_MS = 250;

/** Changes when the answer may have: with time, an action, another run. */
function momentOf({ live, state }: RunStores): string {
  const { run, strip, isJumping } = state.getState();
  return `${run?.number} ${live.getState().at} ${strip.actions.length} ${isJumping}`;
}

/**
 * The latest answer; null while there is none. Questions are compared by content, so `question` may be a new object each time.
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
    // On its way to an instant the worker answers for an earlier one, also if the page stood there before.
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
