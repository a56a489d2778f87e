// Builds what a student hands in, from any step: the first answers, and the best run of a task.
// Source: docs/class.md.
import { fingerprintOf } from '../../class/fingerprint.ts';
import type { Task } from '../../class/handedIn.ts';
import type { Lesson, Step } from '../../lesson.ts';
import { keepsSeed } from '../../play/script.ts';
import { isLessonLink } from '../../../runs/urls/query.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { locatedStepsOf } from '../navigation/lessons.ts';
import type { RunSnapshot } from '../student/solvedRun.ts';
import { firstAnswer, wasErased, workInStep } from '../student/studentWork.ts';
import type { StudentWork } from '../student/studentWork.ts';

export interface Submission {
  readonly task: Task;
  readonly run: Pick<RunSnapshot, 'link' | 'seed'>;
  /**
   * The task's state: reached in the current run, reached in a stored run (`kept`), or still open. Null in a
   * lesson without a task.
   */
  readonly goal: 'reached' | 'kept' | 'open' | null;
  /**
   * Whether the run's seed is not the student number, because the task was done before the number was
   * entered. Always false for a puzzle or a level, which has its own seed.
   */
  readonly isOtherSeed: boolean;
}

interface SubmissionInput {
  /** The lesson as its author wrote it, before the seed has changed which servers it names. */
  readonly lesson: Lesson;
  readonly place: LessonPlace;
  readonly work: StudentWork;
  readonly now: RunSnapshot;
  /** Whether the run on the page is the lesson's own solution. */
  readonly isSolutionRun: boolean;
}

const isTask = (located: { readonly step: Step } | undefined): boolean =>
  Boolean(located?.step.challenge ?? located?.step.level);

/**
 * Builds a student's submission. On a task's step, it has that task's run. On any other, it has the run of
 * the last solved task, or else the current run.
 */
export function buildSubmission({ lesson, place, work, now, isSolutionRun }: SubmissionInput): Submission {
  const steps = locatedStepsOf(lesson).map((located, i) => {
    const at = { id: place.id, step: i + 1 };
    const { solved, ...rest } = workInStep(work, at);
    const kept = solved?.version === lesson.version ? solved : undefined;
    return { ...located, ...rest, kept, chosen: firstAnswer(work, at) ?? null };
  });
  const currentStep = steps[place.step - 1];
  const allTasks = steps.filter(isTask);
  const tasks = currentStep && isTask(currentStep) ? [currentStep] : allTasks;
  const isAttempt = isTask(currentStep) && !isSolutionRun && !place.isFree;
  const isReached = isAttempt && now.holds;
  const solved = isReached && now.link !== null ? undefined : tasks.findLast(({ kept }) => kept);
  const submittedStep = solved ?? currentStep;
  const formerNumber = steps.find(({ number }) => number !== undefined && number !== place.seed)?.number;
  const task: Task = {
    lesson: place.id,
    version: lesson.version,
    part: submittedStep?.step.name ?? lesson.parts.findIndex((part) => part === submittedStep?.part) + 1,
    said: steps.flatMap(({ step: { question }, chosen }) =>
      question ? [question.answers[chosen ?? -1]?.name ?? chosen] : [],
    ),
    by: work.by,
    hasSeen: (solved ? [solved] : tasks).some(({ hasSeen }) => hasSeen),
    isAnew: wasErased(work, place.id),
    ...(isLessonLink(place.id) && { fingerprint: fingerprintOf(lesson) }),
    ...(place.seed !== null && { number: place.seed }),
    ...(formerNumber !== undefined && { formerNumber }),
    ...(!solved && !isAttempt && { leftAt: place.step }),
  };
  const goal = solved ? 'kept' : isReached ? 'reached' : 'open';
  const run = solved?.kept ?? now;
  const hasOwnSeed = submittedStep && keepsSeed(submittedStep.part);
  const isOtherSeed = task.leftAt === undefined && !hasOwnSeed && (place.seed ?? run.seed) !== run.seed;
  return { task, run, isOtherSeed, goal: allTasks.length > 0 ? goal : null };
}
