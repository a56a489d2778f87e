// The layout that tours, lessons, cases and puzzles share: progress, a title, a picture that keeps its place,
// a few sentences, and one thing to do.
import { useEffect, useMemo } from 'react';
import type { CSSProperties, ReactNode } from 'react';
import { useStore as useZustand } from 'zustand';
import type { Lesson as Read } from '../../lesson.ts';
import { plainText } from './markup.ts';
import { findStep, nearestStep } from '../../places.ts';
import { TOUR, isLessonLink, parseQuery } from '../../../runs/urls/query.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { StepButtonRow } from './StepButtonRow.tsx';
import { TourCard } from '../tour/TourCard.tsx';
import { lessonComponents } from '../lazyLessonComponents.ts';
import { lessonTools } from '../lazyLessonTools.tsx';
import { LessonHeader } from './LessonHeader.tsx';
import { hidesStory, locatedStepsOf, usesTerminal, lessonVersions } from '../navigation/lessons.ts';
import type { LocatedStep, StepProps } from '../navigation/lessons.ts';
import { markStepDone, lessonPlaybackError } from '../navigation/navigation.ts';
import { LessonStepPicture } from './LessonStepPicture.tsx';
import { stepTimeRange } from '../navigation/timeRanges.ts';
import { LinkDefinitionsContext } from './Prose.tsx';
import { QuestionStep } from './QuestionStep.tsx';
import { useStepState } from '../navigation/stepState.ts';
import { useCanStartStep } from '../student/admission.ts';
import { StepTitle } from './StepTitle.tsx';
import { useSceneSetup } from './useSceneSetup.ts';
import { useTextHeight } from './useTextHeight.tsx';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

interface Props {
  readonly lesson: Read;
  readonly place: LessonPlace;
}

/** Returns the step's `data-kind`, from which the CSS divides a phone's height between picture and text. */
function layoutKindOf(located: LocatedStep): string {
  const { challenge, isCard } = located.step;
  if (located.isTour) return isCard ? 'card' : 'tour';
  if (challenge?.puzzle) return 'puzzle';
  if (challenge && !lessonTools().hasTerminal(located.part, located.step)) return 'buttons';
  return challenge || hidesStory(located) || usesTerminal(located) ? 'terminal' : 'question';
}

/**
 * Sets the document title, so that the browser's history names the lesson, and precomputes the lesson's next
 * part.
 */
function useTitleAndPrefetch({ lesson, place: { seed } }: Props, located: LocatedStep | undefined): void {
  const { labels } = useWords();
  useEffect(() => {
    document.title = `${plainText(lesson.title)} · Hashslot`;
    return () => {
      document.title = labels.page.title;
    };
  }, [lesson, labels]);
  const nextPart = located && lesson.parts[lesson.parts.indexOf(located.part) + 1];
  useEffect(() => {
    if (nextPart) void stepTimeRange({ part: nextPart, index: 0 }, { seed });
  }, [nextPart, seed]);
}

/** Shows an error if a line of the lesson cannot be run, or if the URL names a step that does not exist. */
function LessonErrors({ lesson, place }: Props) {
  const texts = learnTextsOf(useWords());
  const error = useZustand(lessonPlaybackError);
  if (error) return <p className="refused">{texts.cannotPlay(error.line, error.column, error.message)}</p>;
  const requestedStep = parseQuery(location.search).step;
  const versions = lessonVersions(place.id, lesson);
  if (requestedStep === null || findStep(versions, requestedStep) !== null) return null;
  const nearest = nearestStep(versions, requestedStep);
  if (place.step !== (nearest ?? 1)) return null;
  return (
    <p className="refused">
      {nearest ? texts.stepGone : texts.noStep(requestedStep, locatedStepsOf(lesson).length)}
    </p>
  );
}

/** What may stand above a step's text: a warning for a custom lesson's author, and the student's number. */
function LessonPrompts({ lesson, place, located }: Props & { readonly located: LocatedStep }) {
  const { StudentPrompt, UnknownServerWarning } = lessonComponents();
  return (
    <>
      {isLessonLink(place.id) && <UnknownServerWarning lesson={lesson} seed={place.seed} />}
      {!lesson.isTour && <StudentPrompt place={place} isTask={located.step.challenge !== null} />}
    </>
  );
}

function StepBody(props: StepProps) {
  const { challenge, isCard } = props.located.step;
  if (!challenge) return !isCard && <QuestionStep {...props} />;
  const { PuzzleStep, TaskStep } = lessonComponents();
  return challenge.puzzle ? (
    <PuzzleStep {...props} puzzle={challenge.puzzle} />
  ) : (
    <TaskStep {...props} challenge={challenge} />
  );
}

export function LessonPage({ lesson, place, menu }: Props & { readonly menu: ReactNode }) {
  const steps = useMemo(() => locatedStepsOf(lesson), [lesson]);
  const located = steps[place.step - 1];
  const state = useStepState(place);
  const isAdmitted = useCanStartStep(place) || lesson.isTour === true;
  useSceneSetup(located, place);
  useTitleAndPrefetch({ lesson, place }, located);
  useEffect(() => {
    if (located?.isLast && located.isTour) markStepDone(place);
  }, [located, place]);
  const hasSlider = located?.part.steps.some((step) => step.hasSlider);
  const questions = steps.filter((each) => each.part === located?.part && layoutKindOf(each) === 'question');
  const { height, probe } = useTextHeight(isAdmitted && !hasSlider ? questions : [], { place, state });
  if (!located) return null;
  const stepProps = { located, place, state };
  const { text, because, isCard } = located.step;
  return (
    <main
      className="lesson"
      data-kind={layoutKindOf(located)}
      data-slider={hasSlider}
      data-step={place.step}
      data-phase={state.phase}
      style={{ '--text-height': height && `${height}px` } as CSSProperties}
    >
      <LinkDefinitionsContext value={lesson.definitions}>
        <StepTitle {...stepProps} />
        {isCard ? (
          <TourCard
            text={state.phase === 'answered' && because.length > 0 ? because : text}
            lesson={lesson}
          />
        ) : (
          <LessonStepPicture {...stepProps} isAdmitted={isAdmitted} />
        )}
        <div className="lesson-side">
          <div className="lesson-body" aria-live={lesson.isTour && 'polite'}>
            <LessonErrors lesson={lesson} place={place} />
            {place.id !== TOUR && <LessonPrompts lesson={lesson} place={place} located={located} />}
            {isAdmitted && <StepBody key={`${place.id} ${place.step}`} {...stepProps} />}
            {probe}
          </div>
          {isAdmitted && <StepButtonRow {...stepProps} />}
        </div>
        {/* Last, so that the keyboard reaches the step first. */}
        <LessonHeader {...stepProps} lesson={lesson} menu={menu} />
      </LinkDefinitionsContext>
    </main>
  );
}
