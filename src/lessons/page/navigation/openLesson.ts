// Opens the lesson that a URL names, or that a text contains.
// Boundary: a refusal is returned as a value, and changes nothing on the page.
import { NUMBERED } from '../../../runs/urls/lessonAddress.ts';
import { nearestStep } from '../../places.ts';
import { wrongLine } from '../../../runs/share/refusal.ts';
import { TOUR, isLessonLink } from '../../../runs/urls/query.ts';
import type { Query } from '../../../runs/urls/query.ts';
import { isRefusal, limits } from '../../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import { lazyImport, loadFailureReporter } from '../../../web/store/index.ts';
import type { LessonPlace, Opening } from '../../../web/store/index.ts';
import { isReload } from '../../../web/store/runs/opening.ts';
import { lessonTools } from '../lazyLessonTools.tsx';
import {
  findLesson,
  parseCustomLesson,
  cacheCustomLesson,
  locatedStepsOf,
  lessonVersions,
  refusalForMistake,
} from './lessons.ts';
import type { Lesson } from '../../lesson.ts';
import { openingForStep, firstStepPlace, goToStep, loadStep, lessonPlaybackError } from './navigation.ts';
import { lastMoveTimeRange, stepTimeRange } from './timeRanges.ts';
import { updateStepState } from './stepState.ts';
import { movesBeforeReload } from '../puzzle/savedMoves.ts';
import { reopenSolvedTask } from '../student/solvedRun.ts';
import { rememberNumber, rememberedNumber } from '../student/studentWork.ts';

/**
 * Returns the student number for a lesson's URL, and remembers one that it names. A link that asks for the
 * number asks each time, since the next student may have the device. The tour needs none.
 */
function numberForUrl(id: string, { seed, present }: Query): number | null {
  if (id === TOUR) return seed;
  if (seed !== null && !present) rememberNumber(seed);
  return seed ?? (new URLSearchParams(location.search).has(NUMBERED) ? null : rememberedNumber());
}

/**
 * Returns the lesson and step that a URL names. A step that the lesson never had counts as the first. Null if
 * the lesson is unknown.
 */
async function placeFromUrl(query: Query, link: string): Promise<LessonPlace | ShareRefusal | null> {
  const { lesson: name, step, moves } = query;
  const id = isLessonLink(link) ? link : (name ?? '');
  const lesson = await findLesson(id);
  if (!lesson || isRefusal(lesson)) return lesson;
  const found = step === null ? null : nearestStep(lessonVersions(id, lesson), step);
  const place = { ...firstStepPlace(id, numberForUrl(id, query)), step: found ?? 1 };
  if (moves) updateStepState(place, { challengeMoves: moves });
  return place;
}

/** Returns the friend's design in a level's URL, null if it has none, or why it cannot be read. */
async function rivalFromUrl({ beat }: Query, link: string, place: LessonPlace) {
  const located = beat && link !== '' && !isLessonLink(link) && (await loadStep(place));
  if (!located || !located.step.level) return null;
  const { readRival } = await lazyImport(
    () => import('../level/playerDesign.ts'),
    loadFailureReporter('lessons'),
  );
  return readRival(place, located, link);
}

/** Restores the moves that a puzzle had before a reload, and returns the run after the finished ones. */
async function withRestoredMoves(opening: Opening, place: LessonPlace): Promise<Opening> {
  const saved = movesBeforeReload(place);
  const located = saved && (await loadStep(place));
  const range = saved && located && (await lastMoveTimeRange(located, saved.moves));
  if (!saved || !range || isMistake(range)) return opening;
  const isInterrupted = saved.phase === 'playing';
  updateStepState(place, { ...saved, isInterrupted });
  return { ...opening, ...(isInterrupted ? range.begin : range.end) };
}

/**
 * Returns the run to open for the lesson step that a URL names, without opening it. Null if the lesson is
 * unknown.
 */
export async function begin(query: Query, link: string): Promise<Opening | ShareRefusal | null> {
  const place = await placeFromUrl(query, link);
  if (!place || isRefusal(place)) return place;
  const rival = await rivalFromUrl(query, link, place);
  if (rival && isRefusal(rival)) return rival;
  updateStepState(place, { rival });
  const opening = await openingForStep(place);
  const error = lessonPlaybackError.getState();
  if (!opening) return error && wrongLine('', error);
  const solved = isReload() && !query.present && (await reopenSolvedTask(opening, place));
  return solved || withRestoredMoves(opening, place);
}

/** Goes to the lesson step that a URL names. Returns false if it names no valid lesson. */
export async function follow(query: Query, link: string): Promise<boolean> {
  const place = await placeFromUrl(query, link);
  if (!place || isRefusal(place)) return false;
  const rival = await rivalFromUrl(query, link, place);
  if (rival && isRefusal(rival)) return false;
  await goToStep(place, rival);
  return true;
}

/**
 * Runs every part of a lesson once, and returns a refusal for the first line that the engine rejects. That
 * way the mistake is found before the current run is left.
 */
async function validateLesson(lesson: Lesson, text: string): Promise<ShareRefusal | null> {
  for (const located of locatedStepsOf(lesson).filter(({ index }) => index === 0)) {
    const range = await stepTimeRange(located, { seed: null });
    if (isMistake(range)) return refusalForMistake(text, range);
  }
  return null;
}

/**
 * Opens a dropped or pasted lesson, or returns why it cannot. The page's URL then contains the whole text.
 */
export async function open(text: string): Promise<ShareRefusal | null> {
  const lesson = await parseCustomLesson(text);
  if (isRefusal(lesson)) return lesson;
  const refusal = await validateLesson(lesson, text);
  if (refusal) return refusal;
  const link = await lessonTools().printLessonLink(text);
  if (link === null) return { why: 'tooLarge', limit: limits.bytes };
  cacheCustomLesson(link, lesson);
  await goToStep(firstStepPlace(link, rememberedNumber()));
  return null;
}
