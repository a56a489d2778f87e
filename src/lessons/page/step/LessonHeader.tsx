// The header of a lesson step: Back, the progress, a button that opens the run in the playground, a menu, and
// Close.
import { ChevronLeft, Ellipsis, X } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Lesson } from '../../lesson.ts';
import { plainText } from './markup.ts';
import { useStore } from '../../../web/store/index.ts';
import { useDialogs } from '../../../web/ui/dialogs/dialogs.tsx';
import { Menu, MenuItem } from '../../../web/ui/menu/Menu.tsx';
import { PopoverButton } from '../../../web/ui/menu/PopoverButton.tsx';
import { IconButton } from '../../../web/ui/controls/IconButton.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { previousLessonPlaces, goBackInLesson } from '../navigation/goBack.ts';
import { locatedStepsOf } from '../navigation/lessons.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { leaveLessons, openInPlayground } from '../navigation/navigation.ts';
import { lessonComponents } from '../lazyLessonComponents.ts';
import { lessonTools } from '../lazyLessonTools.tsx';
import { useCanStartStep } from '../student/admission.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

interface Props extends StepProps {
  readonly lesson: Lesson;
  readonly menu: ReactNode;
}

/**
 * The progress bar, with a segment for each step. A tour has many steps, so its bar has a segment for each
 * part. A puzzle shows its number of moves instead.
 */
export function LessonProgressBar({ lesson, located, place, state }: Omit<Props, 'menu'>) {
  const learn = learnTextsOf(useWords());
  const puzzle = located.step.challenge?.puzzle;
  if (puzzle) {
    const [made, fewest] = [state.moves.length, puzzle.best.length];
    const hasMissed = made >= fewest && state.phase !== 'playing' && !state.isReached;
    return (
      <p className="lesson-score">
        {hasMissed ? learn.puzzle.unsolved(made) : learn.puzzle.score(made, fewest)}
      </p>
    );
  }
  const [current, total, currentFraction] = lesson.isTour
    ? [
        lesson.parts.indexOf(located.part),
        lesson.parts.length,
        (located.index + 1) / located.part.steps.length,
      ]
    : [place.step - 1, locatedStepsOf(lesson).length, 1];
  return (
    <div className="lesson-bars" role="img" aria-label={learn.step(current + 1, total)}>
      {Array.from({ length: total }, (_, i) => (
        <i
          key={i}
          style={{ backgroundSize: `${100 * (i < current ? 1 : i > current ? 0 : currentFraction)}%` }}
        />
      ))}
    </div>
  );
}

function OfferedNumberForm({ place }: Pick<Props, 'place'>) {
  const { StudentNumberForm } = lessonComponents();
  const { student } = lessonTools().classTextsOf(useWords());
  return <StudentNumberForm place={place} label={student.offer} />;
}

export function LessonMenu({ lesson, place, menu }: Pick<Props, 'lesson' | 'place' | 'menu'>) {
  const { labels } = useWords();
  const learn = learnTextsOf(useWords());
  const dialogs = useDialogs();
  const offersHandIn = useCanStartStep(place) && place.seed === null && !lesson.isTour;
  return (
    <PopoverButton name={labels.page.menu} label={<Ellipsis />} isDialog className="quiet icon">
      <h2>{plainText(lesson.title)}</h2>
      <Menu>
        <MenuItem onChoose={() => dialogs.open('share')}>{labels.page.share}</MenuItem>
        <MenuItem onChoose={() => dialogs.open('worlds')}>{labels.page.topics}</MenuItem>
        {offersHandIn && <MenuItem onChoose={() => dialogs.open('handIn')}>{learn.handIn}</MenuItem>}
      </Menu>
      {offersHandIn && <OfferedNumberForm place={place} />}
      {menu}
    </PopoverButton>
  );
}

export function LessonHeader(props: Props) {
  const { lesson, located, place, state } = props;
  const { tour } = useWords();
  const learn = learnTextsOf(useWords());
  const dialogs = useDialogs();
  const isPresenting = useStore(({ presenting }) => presenting);
  const isAdmitted = useCanStartStep(place) || lesson.isTour === true;
  const closeLabel = lesson.isTour ? tour.skip : learn.allLessons;
  return (
    <header className="lesson-head">
      <IconButton
        icon={ChevronLeft}
        name={learn.back}
        className="lesson-back"
        aria-disabled={
          place.step === 1 &&
          !previousLessonPlaces.has(place.id) &&
          state.phase === 'asked' &&
          state.moves.length === 0 &&
          !state.isDiagnosing
        }
        onClick={() => void goBackInLesson(props)}
      />
      <LessonProgressBar {...props} />
      {isAdmitted && place.seed !== null && !isPresenting && !lesson.isTour && (
        <button type="button" className="quiet" onClick={() => dialogs.open('handIn')}>
          {learn.handIn}
        </button>
      )}
      {isAdmitted && (
        <button type="button" className="quiet" onClick={() => openInPlayground(located, place)}>
          {learn.playground}
        </button>
      )}
      <LessonMenu {...props} />
      <IconButton
        icon={X}
        name={closeLabel}
        onClick={() => void leaveLessons().then(() => lesson.isTour || dialogs.open('worlds'))}
      />
    </header>
  );
}
