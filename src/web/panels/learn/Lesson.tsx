// A lesson in the place of the story: one step at a time, beside the scene that answers.
import { useEffect, useMemo, useRef } from 'react';
import type { Lesson as Read } from '../../../lessons/lesson';
import { parseLines, plainText } from '../../../lessons/markdown';
import { findStep, nearestStep } from '../../../lessons/places';
import { parseQuery } from '../../../runs/share/query';
import { isRefusal } from '../../../runs/share/refusal';
import { useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { setDrawer } from '../../store/drawer';
import { useStepScene } from '../../store/stepScene';
import { useWords } from '../../ui/words';
import { useStore as useValue } from 'zustand';
import { Contents } from './Contents';
import { Foot } from './Foot';
import { hidesStory, stepsOf, versionsFor } from './lessons';
import type { LocatedStep } from './lessons';
import { isWanted, playbackError } from './moves';
import type { After } from './Next';
import { Definitions, render } from './Prose';
import { useStepState } from './stepState';
import { Step } from './Step';
import { useLesson } from './useLesson';
import { useSceneSetup } from './useSceneSetup';
import { useClicker } from './useClicker';
import { builtInLessons } from '../../../lessons/known';
import { keepSolvedRuns } from './solvedRun';
import { FirstCounts, Student } from './Student';

keepSolvedRuns(); // also while a tool has the place of the lesson

function afterOf(
  { id, step }: LessonPlace,
  steps: readonly LocatedStep[],
  lessons: ReadonlyMap<string, Read>,
): After {
  if (step < steps.length) return { type: 'step' };
  const all = [...lessons];
  const [next, lesson] = all[all.findIndex(([name]) => name === id) + 1] ?? [];
  return next !== undefined && lesson && lessons.has(id)
    ? { type: 'lesson', id: next, title: plainText(lesson.title) }
    : null;
}

const Bars = ({ step, of }: { readonly step: number; readonly of: number }) => (
  <div className="bars" aria-hidden="true">
    {Array.from({ length: of }, (_, i) => (
      <i key={i} data-done={i < step} />
    ))}
  </div>
);

/** The step has changed, and the button that was pressed is gone: reading goes on at the title. */
function useTitleFocus(place: LessonPlace) {
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const { activeElement } = document;
    const isFree = activeElement === document.body || activeElement?.closest('#panel');
    if (isWanted(place) && isFree) title.current?.focus();
  }, [place]);
  return title;
}

/** So that the browser's history names the lesson. */
function useTitle(title: string): void {
  const { labels } = useWords();
  useEffect(() => {
    document.title = `${title} · Hashslot`;
    return () => {
      document.title = labels.page.title;
    };
  }, [title, labels]);
}

/** Beside a terminal, a phone's open drawer hides the ring. So it goes down when such a step begins, and when its scene plays. */
function useRingInSight(step: number, isPlaying: boolean): void {
  const hasTerminal = useStepScene((scene) => scene.hasTerminal);
  useEffect(() => {
    if (hasTerminal) setDrawer(false);
  }, [hasTerminal, step, isPlaying]);
}

function Shown({ lesson, place }: { readonly lesson: Read; readonly place: LessonPlace }) {
  const { learn: texts, language } = useWords();
  const lessons = builtInLessons(language);
  const wrong = useValue(playbackError);
  const steps = useMemo(() => stepsOf(lesson), [lesson]);
  const located = steps[place.step - 1];
  const title = useTitleFocus(place);
  const after = afterOf(place, steps, lessons);
  const { phase } = useStepState(place);
  useClicker(place, located ?? null, after);
  useTitle(plainText(lesson.title));
  useSceneSetup(located, place);
  useRingInSight(place.step, phase === 'playing');
  if (!located) return null;
  const isPuzzle = located.step.challenge?.puzzle !== undefined; // it has a status of its own
  const asked = parseQuery(location.search).step;
  const versions = versionsFor(place.id, lesson);
  return (
    <article className="lesson">
      {steps.length > 1 && <Bars step={place.step} of={steps.length} />}
      <h2 id="tool-name" ref={title} tabIndex={-1}>
        {render(parseLines([located.part.title ?? lesson.title], lesson).flat())}
      </h2>
      <p className="unseen" role="status">
        {phase === 'playing' && !isPuzzle ? texts.watch : texts.step(place.step, steps.length)}
      </p>
      {asked !== null &&
        findStep(versions, asked) === null &&
        place.step === (nearestStep(versions, asked) ?? 1) && (
          <p className="refused">
            {nearestStep(versions, asked) ? texts.stepGone : texts.noStep(asked, steps.length)}
          </p>
        )}
      {wrong && <p className="refused">{texts.cannotPlay(wrong.line, wrong.column, wrong.message)}</p>}
      <Student place={place}>
        <Definitions value={lesson.definitions}>
          <Step key={`${place.id} ${place.step}`} located={located} place={place} after={after} />
        </Definitions>
        <FirstCounts place={place} />
        <Foot
          place={place}
          of={steps.length}
          isTask={located.step.challenge !== null || hidesStory(located)}
        />
      </Student>
    </article>
  );
}

export function Lesson() {
  const place = useStore(({ opened }) => opened?.world.lesson ?? null);
  const found = useLesson(place);
  if (!place || !found) return null;
  const { lesson } = found;
  return lesson && !isRefusal(lesson) ? <Shown lesson={lesson} place={place} /> : <Contents />;
}
