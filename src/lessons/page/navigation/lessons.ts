// Loads built-in and custom lessons, and answers questions about their steps.
// Boundary: it opens no run.
import { loadLessons, loadedLesson } from '../../lazyLessons.ts';
import { lessonNames } from '../../../runs/scenarios/lessonOrder.ts';
import { preparedTour } from '../../preparedTour.ts';
import { versionNamesOf } from '../versionNames.ts';
import type { Versions } from '../../places.ts';
import type { Lesson, Part, Step } from '../../lesson.ts';
import { lessonFor } from '../../play/rotate.ts';
import { rubricOf } from '../../rubric.ts';
import { TOUR, isLessonLink } from '../../../runs/urls/query.ts';
import { wrongLine } from '../../../runs/share/refusal.ts';
import { isRefusal } from '../../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import type { Mistake } from '../../../runs/transcript/index.ts';
import { lazyImport, loadFailureReporter } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { loadPanelTexts, pageLanguage } from '../../../web/ui/loading/languageLoading.ts';
import { lessonTools, loadLessonTools, waitForLessonTools } from '../lazyLessonTools.tsx';
import type { StepState } from './stepState.ts';

/** The cache of parsed custom lessons, by their link. */
const customLessonCache = new Map<string, Lesson>();
export const cacheCustomLesson = (link: string, lesson: Lesson): void =>
  void customLessonCache.set(link, lesson);

/** The loaders of the code that a lesson may show in its first step, and the tour does not. */
const codeLoaders: (() => Promise<unknown>)[] = [loadLessonTools, () => import('../../../scene/views.ts')];
const preloadLessonCode = () => Promise.all(codeLoaders.map((load) => load()));

/** Makes `findLesson` wait for more code, which this file cannot name because that code imports it. */
export const loadWithLessons = (load: () => Promise<unknown>): void => void codeLoaders.push(load);

/**
 * Loads a lesson by its name or link, in the page's language, with its servers rotated for `seed`. Returns null
 * for an unknown name, and a refusal for a bad link.
 */
export async function findLesson(
  id: string,
  seed: number | null = null,
): Promise<Lesson | ShareRefusal | null> {
  if (id === TOUR && preparedTour) return preparedTour.lessons[await pageLanguage()];
  if (!lessonNames.includes(id) && !isLessonLink(id)) return null;
  const [lesson] = await Promise.all([
    loadUnrotatedLesson(id),
    lazyImport(preloadLessonCode, loadFailureReporter('lessons')),
  ]);
  return isRefusal(lesson) ? lesson : lessonFor(lesson, seed);
}

async function loadUnrotatedLesson(id: string): Promise<Lesson | ShareRefusal> {
  if (lessonNames.includes(id)) {
    await lazyImport(() => loadPanelTexts(loadLessons), loadFailureReporter('lessons'));
    return loadedLesson(await pageLanguage(), id);
  }
  const cached = customLessonCache.get(id);
  if (cached) return cached;
  const { readLessonLink } = await waitForLessonTools();
  const text = await readLessonLink(id);
  if (isRefusal(text)) return text;
  const lesson = await parseCustomLesson(text.text);
  if (!isRefusal(lesson)) cacheCustomLesson(id, lesson);
  return lesson;
}

/** Returns all words of a lesson, in no particular form, to tell which passwords are its own. */
export async function lessonTextOf({ id }: LessonPlace): Promise<string> {
  const texts: string[] = [];
  JSON.stringify(await findLesson(id), (_, value: unknown) => {
    if (typeof value === 'string') texts.push(value);
    return value;
  });
  return texts.join('\n');
}

/** Returns the recorded versions of a lesson. A custom lesson has only its current one. */
export const lessonVersions = (id: string, lesson: Lesson): Versions =>
  isLessonLink(id) ? [rubricOf(lesson)] : versionNamesOf(id);

/** Parses the text of a custom lesson. A mistake is returned as a refusal that quotes its line. */
export async function parseCustomLesson(text: string): Promise<Lesson | ShareRefusal> {
  const { parseLesson } = await waitForLessonTools();
  const lesson = parseLesson(text);
  return isMistake(lesson) ? refusalForMistake(text, lesson) : lesson;
}

export const refusalForMistake = (text: string, mistake: Mistake): ShareRefusal =>
  wrongLine(text.split(/\r?\n/)[mistake.line - 1] ?? '', mistake);

/** A step together with its part, and its index in that part. */
export interface LocatedStep {
  readonly part: Part;
  readonly index: number;
  readonly step: Step;
  /** The title of the step's part, or else of the lesson. */
  readonly title: string;
  readonly isLast: boolean;
  readonly isTour?: true;
}

/** The props that the components of a step's screen share. */
export interface StepProps {
  readonly located: LocatedStep;
  readonly place: LessonPlace;
  readonly state: StepState;
}

const stepsUpTo = ({ part, index }: LocatedStep): readonly Step[] => part.steps.slice(0, index + 1);

export const keyFollowedInStep = (located: LocatedStep): string | undefined =>
  stepsUpTo(located).findLast(({ follows }) => follows)?.follows;

/** Whether this step, or an earlier one of its part, hides the story so that it does not give away a case. */
export const hidesStory = (located: LocatedStep): boolean =>
  stepsUpTo(located).some((step) => step.hidesStory);

/** Whether this is the step of a case in which the student looks for the cause. */
export const isInvestigation = (located: LocatedStep): boolean =>
  !located.step.challenge && !located.step.does && hidesStory(located);

/**
 * Whether the run keeps playing during this step, which has only text and the Traffic slider. In a tour, the
 * step may also have an event, and plays until its button is pressed.
 */
export const keepsRunning = ({
  step: { hasSlider, question, does, challenge },
  isTour,
}: LocatedStep): boolean => hasSlider === true && !question && (!does || isTour === true) && !challenge;

/** Whether the step's own event is typed in a terminal. */
export const usesTerminal = ({ part, step: { does } }: LocatedStep): boolean =>
  does !== null &&
  lessonTools()
    .actionsOf(part, does)
    .some(({ type }) => type === 'type');

/** Returns all steps of a lesson as one flat list. */
export const locatedStepsOf = ({ parts, title, isTour }: Lesson): readonly LocatedStep[] =>
  parts.flatMap((part) =>
    part.steps.map((step, index) => ({
      part,
      index,
      step,
      title: part.title ?? title,
      isLast: step === parts.at(-1)?.steps.at(-1),
      ...(isTour && { isTour }),
    })),
  );
