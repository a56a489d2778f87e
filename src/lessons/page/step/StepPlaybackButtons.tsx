// The Replay, Start again and Pause buttons of a step. Each is shown only while it applies.
import { RotateCcw } from 'lucide-react';
import { useStore } from '../../../web/store/index.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { hasActed } from '../../../web/panels/time/hasActed.ts';
import { PlayButton } from '../../../web/panels/time/PlayButton.tsx';
import { keepsRunning } from '../navigation/lessons.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { goToStep, playStepEvent } from '../navigation/navigation.ts';
import { replayLastMove } from '../puzzle/puzzleMoves.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

/**
 * Returns a function that replays the last event or puzzle move, or null if there is none. In a tour, the
 * event may belong to the previous step.
 */
function findReplay({ located, place, state }: StepProps): (() => Promise<void>) | null {
  const { step, part, index, isTour } = located;
  if (state.phase === 'playing') return null;
  if (state.moves.length > 0) return () => replayLastMove(located, place);
  if (state.phase === 'answered') return step.does && (() => playStepEvent(place));
  const previousStep = part.steps[index - 1];
  return isTour && previousStep?.does ? () => playStepEvent({ ...place, step: place.step - 1 }) : null;
}

/**
 * The playback buttons of a step. `mayRestart` is false if the row already has Start again, or has no room
 * for that button.
 */
export function StepPlaybackButtons({ mayRestart, ...props }: StepProps & { readonly mayRestart: boolean }) {
  const { located, place, state } = props;
  const learn = learnTextsOf(useWords());
  const acted = useStore(hasActed);
  const { challenge } = located.step;
  const isTask = challenge !== null && !challenge.puzzle;
  const offersRestart = acted || (isTask && state.phase === 'answered');
  const replay = !offersRestart && findReplay(props);
  return (
    <>
      {offersRestart && mayRestart && (
        <button type="button" onClick={() => void goToStep(place)}>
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
          <RotateCcw />
        </button>
      )}
      {(state.phase === 'playing' ||
        acted ||
        keepsRunning(located) ||
        (isTask && state.phase === 'asked')) && <PlayButton />}
    </>
  );
}
