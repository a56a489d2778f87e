// The layout that tours, lessons, cases and puzzles share: progress, a title, a picture that keeps its place,
// a few sentences, and one thing to do.
import { useEffect, useMemo } from 'react';
import type { ReactNode } from 'react';
import { useStore as useValue } from 'zustand';
import type { Lesson as Read } from '../../../lessons/lesson';
import { plainText } from '../../../lessons/format/markdown';
import { findStep, nearestStep } from '../../../lessons/places';
import { hasTerminal } from '../../../lessons/play/solution';
import { parseQuery } from '../../../runs/share/query';
import type { LessonPlace } from '../../store';
import { useWords } from '../../ui/words';
import { Actions } from './Actions';
import { Card } from './Card';
import { Challenge } from './Challenge';
import { Head } from './Head';
import { hidesStory, stepsOf, usesTerminal, versionsFor } from './lessons';
import type { LocatedStep, StepProps } from './lessons';
import { done, playbackError } from './moves';
import { Picture } from './Picture';
import { rangeOf } from './playing';
import { Definitions } from './Prose';
import { Puzzle } from './Puzzle';
import { Step } from './Step';
import { useStepState } from './stepState';
import { Student, useIsAdmitted } from './Student';
import { Title } from './Title';
import { useSceneSetup } from './useSceneSetup';

interface Props {
  readonly lesson: Read;
  readonly place: LessonPlace;
}

/** Returns the step's `data-kind`, from which the CSS divides a phone's height between picture and text. */
function kindOf(located: LocatedStep): string {
  const { challenge, isCard } = located.step;
  if (located.isTour) return isCard ? 'card' : 'tour';
  if (challenge?.puzzle) return 'puzzle';
  if (challenge && !hasTerminal(located.part, located.step)) return 'buttons';
  return challenge || hidesStory(located) || usesTerminal(located) ? 'terminal' : 'question';
}

/**
 * Sets the document title, so that the browser's history names the lesson, and precomputes the lesson's next
 * part.
 */
function useSurroundings({ lesson, place: { seed } }: Props, located: LocatedStep | undefined): void {
  const { labels } = useWords();
  useEffect(() => {
    document.title = `${plainText(lesson.title)} · Hashslot`;
    return () => {
      document.title = labels.page.title;
    };
  }, [lesson, labels]);
  const nextPart = located && lesson.parts[lesson.parts.indexOf(located.part) + 1];
  useEffect(() => {
    if (nextPart) void rangeOf({ part: nextPart, index: 0 }, { seed });
  }, [nextPart, seed]);
}

/** Shows an error if a line of the lesson cannot be run, or if the URL names a step that does not exist. */
function Mistakes({ lesson, place }: Props) {
  const texts = useWords().learn;
  const error = useValue(playbackError);
  if (error) return <p className="refused">{texts.cannotPlay(error.line, error.column, error.message)}</p>;
  const requestedStep = parseQuery(location.search).step;
  const versions = versionsFor(place.id, lesson);
  if (requestedStep === null || findStep(versions, requestedStep) !== null) return null;
  const nearest = nearestStep(versions, requestedStep);
  if (place.step !== (nearest ?? 1)) return null;
  return (
    <p className="refused">
      {nearest ? texts.stepGone : texts.noStep(requestedStep, stepsOf(lesson).length)}
    </p>
  );
}

function Body(props: StepProps) {
  const { challenge, isCard } = props.located.step;
  if (challenge?.puzzle) return <Puzzle {...props} puzzle={challenge.puzzle} />;
  return challenge ? <Challenge {...props} challenge={challenge} /> : !isCard && <Step {...props} />;
}

export function Lesson({ lesson, place, menu }: Props & { readonly menu: ReactNode }) {
  const steps = useMemo(() => stepsOf(lesson), [lesson]);
  const located = steps[place.step - 1];
  const state = useStepState(place);
  const isAdmitted = useIsAdmitted(place) || lesson.isTour === true;
  useSceneSetup(located, place);
  useSurroundings({ lesson, place }, located);
  useEffect(() => {
    if (located?.isLast && located.isTour) done(place);
  }, [located, place]);
  if (!located) return null;
  const stepProps = { located, place, state };
  const { text, because, isCard } = located.step;
  return (
    <main
      className="lesson"
      data-kind={kindOf(located)}
      data-slider={located.part.steps.some(({ hasSlider }) => hasSlider)}
      data-step={place.step}
      data-phase={state.phase}
    >
      <Definitions value={lesson.definitions}>
        <Title {...stepProps} />
        {isCard ? (
          <Card text={state.phase === 'answered' && because.length > 0 ? because : text} lesson={lesson} />
        ) : (
          <Picture {...stepProps} isAdmitted={isAdmitted} />
        )}
        <div className="lesson-side">
          <div className="lesson-body" aria-live={lesson.isTour && 'polite'}>
            <Mistakes lesson={lesson} place={place} />
            {!lesson.isTour && <Student place={place} isTask={located.step.challenge !== null} />}
            {isAdmitted && <Body key={`${place.id} ${place.step}`} {...stepProps} />}
          </div>
          {isAdmitted && <Actions {...stepProps} />}
        </div>
        {/* Last, so that the keyboard reaches the step first. */}
        <Head {...stepProps} lesson={lesson} menu={menu} />
      </Definitions>
    </main>
  );
}
