// Links to the built-in lessons, each with its length or the student's progress.
import type { MouseEvent, ReactNode } from 'react';
import { plainText } from '../../format/markdown.ts';
import { puzzleOf } from '../../format/puzzle.ts';
import { loadedLessons } from '../../lazyLessons.ts';
import type { Lesson } from '../../lesson.ts';
import { stepsDone, storedStep } from '../../places.ts';
import { versionsOf } from '../../versions.ts';
import { SHOP } from '../../../runs/scenarios/lessonOrder.ts';
import { useStore } from '../../../web/store/index.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { firstStepPlace, goToStep, currentLessonPlace } from './navigation.ts';
import { useLessonProgress } from '../student/progress.ts';
import { rememberedNumber } from '../student/studentWork.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

/** A built-in lesson, with the student's progress in it. */
export interface LessonWithProgress {
  readonly name: string;
  readonly lesson: Lesson;
  /** For each step, whether it is done. */
  readonly steps: readonly boolean[];
}

/**
 * Returns the step at which a lesson opens: the first unfinished one. In Present it is always step 1,
 * whatever the teacher has tried before.
 */
const startingStep = ({ steps }: Pick<LessonWithProgress, 'steps'>): number =>
  useStore.getState().presenting ? 1 : steps.indexOf(false) + 1 || 1;

export const openLessonEntry = (entry: Omit<LessonWithProgress, 'lesson'>): void =>
  void goToStep({
    ...firstStepPlace(entry.name, currentLessonPlace()?.seed ?? rememberedNumber()),
    step: startingStep(entry),
  });

export function LessonEntryLink({
  entry,
  className,
  children,
}: {
  readonly entry: LessonWithProgress;
  readonly className?: string;
  readonly children: ReactNode;
}) {
  const { name } = entry;
  const step = startingStep(entry);
  const onClick = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return; // let the browser open a new tab
    event.preventDefault();
    event.currentTarget.closest('dialog')?.close();
    openLessonEntry(entry);
  };
  return (
    <a
      className={className}
      href={`?lesson=${name}${step > 1 ? `&step=${storedStep(versionsOf(name), step)}` : ''}`}
      onClick={onClick}
    >
      {children}
    </a>
  );
}

function LengthOrProgress({ name, lesson, steps }: LessonWithProgress) {
  const { topics } = useWords();
  const texts = learnTextsOf(useWords());
  const done = steps.filter(Boolean).length;
  const puzzle = puzzleOf(lesson);
  const length = puzzle
    ? `${topics.puzzle} · ${texts.puzzle.length(puzzle.best.length)}`
    : `${name === SHOP ? `${texts.game(steps.length)} · ` : ''}${texts.minutes(lesson.minutes)}`;
  const progress = done < steps.length ? texts.halfway(done, steps.length) : `✓ ${texts.finished}`;
  return <span className="muted">{done > 0 ? progress : length}</span>;
}

export const LessonItem = ({ entry }: { readonly entry: LessonWithProgress }) => (
  <li>
    <LessonEntryLink entry={entry}>{plainText(entry.lesson.title)}</LessonEntryLink>{' '}
    <LengthOrProgress {...entry} />
  </li>
);

/** Returns all built-in lessons with the student's progress, in course order. */
export function useLessonEntries(): readonly LessonWithProgress[] {
  const { language } = useWords();
  const progress = useLessonProgress();
  return [...loadedLessons(language)].map(([name, lesson]) => ({
    name,
    lesson,
    steps: stepsDone(versionsOf(name), progress[name] ?? 0),
  }));
}
