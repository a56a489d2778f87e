// What a student hands in, kept in the browser for all its tabs: first answers, solutions that were looked at, runs that reached
// their goal. Source: docs/class.md. Boundary: storage that is full or forbidden keeps it until the page is left, and throws nothing.
import { createStore } from 'zustand';
import { versionsOf } from '../../../lessons/versions';
import { findAnswer, storedAnswer, storedStep } from '../../../lessons/places';
import type { Stored } from '../../../lessons/places';
import { stepsIn } from '../../../lessons/rubric';
import { isLessonLink } from '../../../runs/share/query';
import type { LessonPlace } from '../../store';

const KEY = 'hashslot.work';

export interface SolvedRun {
  /** As codec.ts prints it. */
  readonly link: string;
  readonly seed: number;
  /** Of the lesson. */
  readonly version: number;
}

interface StepWork {
  /** Null: the student went on to the result without an answer. */
  readonly first?: Stored | null;
  readonly hasSeen?: boolean;
  readonly solved?: SolvedRun;
  /** The number that the student had at the first answer. */
  readonly number?: number;
}

export interface Work {
  /** A random mark, new for each student. */
  readonly by: string;
  /** The number under which this work is done. */
  readonly number: number | null;
  /** By lesson and step. */
  readonly steps: Readonly<Record<string, StepWork>>;
  /** The lessons in which earlier students had work. */
  readonly erased: readonly string[];
}

const blank = (): Work => ({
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

function load(): Work | null {
  try {
    const { by, number, steps, erased } = fieldsOf(JSON.parse(localStorage.getItem(KEY) ?? '{}'));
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

export const work = createStore<Work>(() => load() ?? blank());
/** After a write has failed, the page has more than the storage. */
const storage = { isBehind: false };
const current = (): Work => (storage.isBehind ? null : load()) ?? work.getState();

function save(next: Work): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(next));
    storage.isBehind = false;
  } catch {
    storage.isBehind = true;
  }
  work.setState(next, true);
}

if (typeof addEventListener === 'function')
  addEventListener('storage', ({ key }) => key === KEY && work.setState(current(), true));

/** Also makes sure that a reload finds the same student. */
export function studentNow(): Work {
  if (!load()) save(current());
  return current();
}

/** The link of an own lesson begins with its length and checksum, however a chat has escaped it. */
export const lessonKey = (id: string): string =>
  isLessonLink(id)
    ? id
        .slice(0, 40)
        .replaceAll(/%(?:25)*\w\w|[^\w-]/g, '')
        .slice(0, 12)
    : id;

type Place = Pick<LessonPlace, 'id' | 'step'>;
const keyOf = ({ id, step }: Place): string => `${lessonKey(id)} ${storedStep(versionsOf(id), step)}`;

export const workAt = ({ steps }: Work, place: Place): StepWork => steps[keyOf(place)] ?? {};
export const wasErased = ({ erased }: Work, id: string): boolean => erased.includes(lessonKey(id));

/** Undefined when the question is still open. An answer that the lesson no longer has leaves it open. */
export function firstAnswer(all: Work, place: Place): number | null | undefined {
  const { first } = workAt(all, place);
  if (first === undefined || first === null) return first;
  return findAnswer(versionsOf(place.id), place.step, first) ?? undefined;
}

/** Null until something was done under a number. */
export const numberOf = ({ number, steps }: Work): number | null =>
  Object.keys(steps).length > 0 ? number : null;

function note(place: LessonPlace, change: StepWork): void {
  const all = current();
  const steps = { ...all.steps, [keyOf(place)]: { ...workAt(all, place), ...change } };
  save({ ...all, number: numberOf(all) ?? place.seed ?? all.number, steps });
}

/** Only the first one counts. */
export function noteAnswer(place: LessonPlace, chosen: number | null): void {
  const versions = versionsOf(place.id);
  const hasNoQuestion = versions.length > 0 && !stepsIn(versions.at(-1))[place.step - 1]?.answers;
  if (hasNoQuestion || firstAnswer(current(), place) !== undefined) return;
  const first = chosen === null ? null : storedAnswer(versions, place.step, chosen);
  note(place, { first, ...(place.seed !== null && { number: place.seed }) });
}

export const noteSolutionSeen = (place: LessonPlace): void => note(place, { hasSeen: true });
export const noteSolved = (place: LessonPlace, solved: SolvedRun): void => note(place, { solved });

/** The student says that the work in this browser is her own, though it has another number. */
export const claimWork = (number: number | null): void => save({ ...current(), number });

/** `number` is that of the new student. */
export function eraseWork(number: number | null): void {
  const { steps, erased } = current();
  const lessons = Object.keys(steps).map((key) => key.split(' ')[0] ?? '');
  save({ ...blank(), number, erased: [...new Set([...erased, ...lessons])] });
}
