// The way on: to the next step, or from the last one to the next lesson.
import { controls } from '../../store';
import type { LessonPlace } from '../../store';
import { Badge } from './Badge';
import { done, goTo, run } from './moves';
import type { StepState } from './stepState';
import { inSight } from './inSight';
import { useDialogs } from '../../ui/dialogs';
import { isByKeyboard } from '../../ui/focus';
import { useWords } from '../../ui/words';

/** Null after the last lesson. */
export type After =
  | { readonly type: 'step' }
  | { readonly type: 'lesson'; readonly id: string; readonly title: string }
  | null;

/** The first step of a lesson. The seed is that of the student. */
export const firstOf = (id: string, seed: number | null): LessonPlace => ({
  id,
  step: 1,
  seed,
  isFree: false,
});

export function goOn(place: LessonPlace, after: After): void {
  done(place);
  if (after?.type === 'step') void goTo({ ...place, step: place.step + 1 });
  else if (after) void goTo(firstOf(after.id, place.seed));
}

/** The button that was pressed may have gone with the task, and the focus with it. */
function present(box: HTMLElement | null): void {
  inSight(box);
  if (isByKeyboard() && document.activeElement === document.body) box?.querySelector('button')?.focus();
}

interface Props {
  readonly place: LessonPlace;
  readonly after: After;
  readonly stepState: StepState;
  /** The step has an event that can be watched again. */
  readonly hasEvent: boolean;
}

export function Next({ place, after, hasEvent, stepState: { phase, isReached, isOpen } }: Props) {
  const { learn: texts, classTexts } = useWords();
  const dialogs = useDialogs();
  const isLast = after?.type !== 'step';
  const isOwn = isReached && phase === 'asked';
  /** A student with a number, for whom the page has played the solution. */
  const mustRepeat = isReached && !isOwn && place.seed !== null;
  const handsIn = isLast && place.seed !== null && !mustRepeat;
  const isWon = isOwn && !isOpen;
  const praise = isOpen ? texts.reachedEarlier : texts.reached;
  return (
    <div className="onward" ref={isReached ? present : undefined}>
      {(isReached || isLast) && (
        <p className={isWon ? 'over won' : 'over'} role="status">
          {isWon && <Badge />}
          {[isReached && (isOwn ? praise : texts.played), isLast && !mustRepeat && texts.over]
            .filter(Boolean)
            .join(' ')}
        </p>
      )}
      <div className="lesson-acts">
        {mustRepeat && (
          <button type="button" className="primary" onClick={() => void goTo(place)}>
            {texts.startAgain}
          </button>
        )}
        {handsIn && (
          <button type="button" className="primary" onClick={() => dialogs.open('handIn')}>
            {classTexts.handIn.open}
          </button>
        )}
        {after && (
          <button
            type="button"
            className={handsIn || mustRepeat ? 'soft' : 'primary'}
            onClick={() => goOn(place, after)}
          >
            {after.type === 'step' ? texts.next : texts.nextLesson(after.title)}
          </button>
        )}
        {phase === 'answered' && hasEvent && (
          <button type="button" className="soft" onClick={() => void run(place)}>
            {texts.again}
          </button>
        )}
        {isLast && (place.seed === null || !after) && (
          <button type="button" className="soft" onClick={() => controls.show('learn')}>
            {texts.allLessons}
          </button>
        )}
      </div>
    </div>
  );
}
