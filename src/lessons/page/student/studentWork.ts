// Stores what a student hands in, in localStorage for all tabs: first answers, which solutions were looked
// at, and runs that reached their goal.
// Source: docs/class.md.
// Boundary: if storage is full or blocked, the work lasts until the page is closed, and nothing is thrown.
import { createStore } from 'zustand';
import { findAnswer, storedAnswer, storedStep } from '../../places.ts';
import { versionNamesOf } from '../versionNames.ts';
import type { StoredStep } from '../../places.ts';
import { stepsIn } from '../../rubric.ts';
import { TOUR, isLessonLink } from '../../../runs/urls/query.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { requestPersistentStorage, writeItem } from '../../../web/store/browserStorage.ts';

const STORAGE_KEY = 'hashslot.work';

export interface SolvedRun {
  /** The run that solved the task, as a link that runs/share/codec.ts prints. */
  readonly link: string;
  readonly seed: number;
  /** The version of the lesson in which it was solved. */
  readonly version: number;
}

interface StepWork {
  /** The student's first answer. Null if the student went on to the result without one. */
  readonly first?: StoredStep | null;
  /** Whether the student has looked at the solution. */
  readonly hasSeen?: boolean;
  readonly solved?: SolvedRun;
  /** The student number at the time of the first answer. */
  readonly number?: number;
}

export interface StudentWork {
  /** The student's id, which is random and new for each student. */
  readonly by: string;
  /** The student number under which this work is done. */
  readonly number: number | null;
  /** The work in each step, keyed by lesson and step. */
  readonly steps: Readonly<Record<string, StepWork>>;
  /** The lessons, by `lessonKey`, in which earlier students' work was erased. */
  readonly erased: readonly string[];
}

const emptyWork = (): StudentWork => ({
  by: Math.random().toString(36).slice(2, 8).padEnd(6, '0'),
  number: null,
  steps: {},
  erased: [],
});

const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null ? { ...value } : {};

function readStep(value: unknown): StepWork {
  const { first, hasSeen, solved, number } = fieldsOf(value);
  const { link, seed, version } = fieldsOf(solved);
  const isRun = typeof link === 'string' && typeof seed === 'number' && typeof version === 'number';
  return {
    ...((first === null || typeof first === 'string' || typeof first === 'number') && { first }),
    ...(hasSeen === true && { hasSeen }),
    ...(isRun && { solved: { link, seed, version } }),
    ...(typeof number === 'number' && { number }),
  };
}

function load(): StudentWork | null {
  try {
    const { by, number, steps, erased } = fieldsOf(JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}'));
    if (typeof by !== 'string') return null;
    return {
      by,
      number: typeof number === 'number' ? number : null,
      steps: Object.fromEntries(Object.entries(fieldsOf(steps)).map(([key, step]) => [key, readStep(step)])),
      erased: Array.isArray(erased) ? erased.filter((key) => typeof key === 'string') : [],
    };
  } catch {
    return null;
  }
}

export const studentWorkStore = createStore<StudentWork>(() => load() ?? emptyWork());
/**
 * The state of the storage. `isBehind` is whether the last write failed, so that the page has newer work than
 * localStorage.
 */
const storage = { isBehind: false };
const latestWork = (): StudentWork => (storage.isBehind ? null : load()) ?? studentWorkStore.getState();

function save(next: StudentWork): void {
  storage.isBehind = !writeItem('localStorage', STORAGE_KEY, JSON.stringify(next));
  studentWorkStore.setState(next, true);
}

if (typeof addEventListener === 'function')
  addEventListener(
    'storage',
    ({ key }) => key === STORAGE_KEY && studentWorkStore.setState(latestWork(), true),
  );

/**
 * Returns the current student's work. It first saves the work if localStorage has none, so that a reload
 * finds the same student.
 */
export function ensureStoredWork(): StudentWork {
  if (!load()) save(latestWork());
  return latestWork();
}

/**
 * Returns a short storage key for a lesson: its name, or the start of a custom lesson's link. That start has
 * the length and checksum, and is unescaped so that a chat's escaping does not matter.
 */
export const lessonKey = (id: string): string =>
  isLessonLink(id)
    ? id
        .slice(0, 40)
        .replaceAll(/%(?:25)*\w\w|[^\w-]/g, '')
        .slice(0, 12)
    : id;

type Place = Pick<LessonPlace, 'id' | 'step'>;
const keyOf = ({ id, step }: Place): string => `${lessonKey(id)} ${storedStep(versionNamesOf(id), step)}`;

export const workInStep = ({ steps }: StudentWork, place: Place): StepWork => steps[keyOf(place)] ?? {};
export const wasErased = ({ erased }: StudentWork, id: string): boolean => erased.includes(lessonKey(id));

/**
 * Returns the index of the student's first answer, or null if the question was passed without one. Undefined
 * if it is unanswered, or if the lesson no longer has that answer.
 */
export function firstAnswer(stored: StudentWork, place: Place): number | null | undefined {
  const { first } = workInStep(stored, place);
  if (first === undefined || first === null) return first;
  return findAnswer(versionNamesOf(place.id), place.step, first) ?? undefined;
}

/** Returns the student number of the work. Null until something was done under a number. */
export const studentNumberOf = ({ number, steps }: StudentWork): number | null =>
  Object.keys(steps).length > 0 ? number : null;

function updateStepWork(place: LessonPlace, change: StepWork): void {
  const stored = latestWork();
  const steps = { ...stored.steps, [keyOf(place)]: { ...workInStep(stored, place), ...change } };
  save({ ...stored, number: studentNumberOf(stored) ?? place.seed ?? stored.number, steps });
  if (place.id !== TOUR) requestPersistentStorage();
}

/** Records an answer if it is the student's first to this question. Later ones do not count. */
export function recordFirstAnswer(place: LessonPlace, chosen: number | null): void {
  const versions = versionNamesOf(place.id);
  const hasNoQuestion = versions.length > 0 && !stepsIn(versions.at(-1))[place.step - 1]?.answers;
  if (hasNoQuestion || firstAnswer(latestWork(), place) !== undefined) return;
  const first = chosen === null ? null : storedAnswer(versions, place.step, chosen);
  updateStepWork(place, { first, ...(place.seed !== null && { number: place.seed }) });
}

export const recordSolutionSeen = (place: LessonPlace): void => updateStepWork(place, { hasSeen: true });
export const recordSolvedRun = (place: LessonPlace, solved: SolvedRun): void =>
  updateStepWork(place, { solved });

/** Assigns this browser's work to a student number, when the student says that it is theirs. */
export const claimWork = (number: number | null): void => save({ ...latestWork(), number });

/** Remembers a student number, unless the browser has work already, which may be another student's. */
export function rememberNumber(number: number): void {
  if (Object.keys(latestWork().steps).length === 0) claimWork(number);
}

/** Returns the student number with which a lesson opens if its link has none. */
export const rememberedNumber = (): number | null => latestWork().number;

/** Erases the work for a new student with this `number`, and remembers which lessons had some. */
export function eraseWork(number: number | null): void {
  const { steps, erased } = latestWork();
  const lessons = Object.keys(steps).map((key) => key.split(' ')[0] ?? '');
  save({ ...emptyWork(), number, erased: [...new Set([...erased, ...lessons])] });
}
