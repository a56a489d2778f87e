// Replay, start again and pause in a step. Each is there while it has something to do.
import { useStore } from '../../store';
import { useWords } from '../../ui/words';
import { hasActed } from '../time/acted';
import { PlayButton, signs } from '../time/Transport';
import { keepsRunning } from './lessons';
import type { StepProps } from './lessons';
import { goTo, run } from './moves';
import { watchLastMove } from './puzzleMoves';

/** What plays the last event again. In a tour, that may belong to the step before. */
function replayOf({ located, place, state }: StepProps): (() => Promise<void>) | null {
  const { step, part, index, isTour } = located;
  if (state.phase === 'playing') return null;
  if (state.moves.length > 0) return () => watchLastMove(located, place);
  if (state.phase === 'answered') return step.does && (() => run(place));
  const before = part.steps[index - 1];
  return isTour && before?.does ? () => run({ ...place, step: place.step - 1 }) : null;
}

/** `mayRestart` is false where the row has that button already, or no room for it. */
export function Playback({ mayRestart, ...props }: StepProps & { readonly mayRestart: boolean }) {
  const { located, place, state } = props;
  const { learn } = useWords();
  const acted = useStore(hasActed);
  const { challenge } = located.step;
  const isTask = challenge !== null && !challenge.puzzle;
  const restarts = acted || (isTask && state.phase === 'answered');
  const replay = !restarts && replayOf(props);
  return (
    <>
      {restarts && mayRestart && (
        <button type="button" className="soft" onClick={() => void goTo(place)}>
          {learn.startAgain}
        </button>
      )}
      {replay && (
        <button
          type="button"
          className="replay"
          aria-label={learn.again}
          title={learn.again}
          onClick={() => void replay()}
        >
          <svg viewBox="0 0 24 24" aria-hidden="true">
            <path d={signs.replay} />
          </svg>
        </button>
      )}
      {(state.phase === 'playing' ||
        acted ||
        keepsRunning(located) ||
        (isTask && state.phase === 'asked')) && <PlayButton />}
    </>
  );
}
