// The Replay, Start again and Pause buttons of a step. Each is shown only while it applies.
import { useStore } from '../../store';
import { useWords } from '../../ui/words';
import { hasActed } from '../time/acted';
import { PlayButton, signs } from '../time/Transport';
import { keepsRunning } from './lessons';
import type { StepProps } from './lessons';
import { goTo, run } from './moves';
import { watchLastMove } from './puzzleMoves';

/**
 * Returns a function that replays the last event or puzzle move, or null if there is none. In a tour, the
 * event may belong to the previous step.
 */
function replayOf({ located, place, state }: StepProps): (() => Promise<void>) | null {
  const { step, part, index, isTour } = located;
  if (state.phase === 'playing') return null;
  if (state.moves.length > 0) return () => watchLastMove(located, place);
  if (state.phase === 'answered') return step.does && (() => run(place));
  const previousStep = part.steps[index - 1];
  return isTour && previousStep?.does ? () => run({ ...place, step: place.step - 1 }) : null;
}

/**
 * The playback buttons of a step. `mayRestart` is false if the row already has Start again, or no room for
 * it.
 */
export function Playback({ mayRestart, ...props }: StepProps & { readonly mayRestart: boolean }) {
  const { located, place, state } = props;
  const { learn } = useWords();
  const acted = useStore(hasActed);
  const { challenge } = located.step;
  const isTask = challenge !== null && !challenge.puzzle;
  const offersRestart = acted || (isTask && state.phase === 'answered');
  const replay = !offersRestart && replayOf(props);
  return (
    <>
      {offersRestart && mayRestart && (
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
