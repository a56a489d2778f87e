// Finds stored steps, answers and progress in today's version of a lesson. What is stored is a name, or a position in version 1.
// A position is written only while it still means the same. Source: docs/lessons.md. Boundary: values; the page stores them.
import type { VersionNames } from './versionsInBrief.ts';
import { stepsIn } from './rubric.ts';

/**
 * The versions of a lesson, oldest first. Empty for a lesson in a link, which never changes, so that its
 * positions stay valid.
 */
export type Versions = readonly VersionNames[];
export type StoredStep = string | number;

const namesIn = (version: VersionNames | undefined) => stepsIn(version).map(({ name }) => name);

const nameOf = (versions: Versions, stored: StoredStep): string | null =>
  typeof stored === 'string' ? stored : (namesIn(versions[0])[stored - 1] ?? null);

/** Returns today's number of a stored step, from 1, or null if today's version has no such step. */
export function findStep(versions: Versions, stored: StoredStep): number | null {
  const today = namesIn(versions.at(-1));
  const name = nameOf(versions, stored);
  if (name !== null) return today.indexOf(name) + 1 || null;
  return versions.length === 0 || Number(stored) <= today.length ? Number(stored) : null;
}

/**
 * Returns today's number of a stored step. If it was removed, returns the next one that is left, or the last.
 * Null if no version had it.
 */
export function nearestStep(versions: Versions, stored: StoredStep): number | null {
  const name = nameOf(versions, stored);
  const then = versions.map(namesIn).findLast((names) => name !== null && names.includes(name));
  if (!then) return findStep(versions, stored);
  const today = namesIn(versions.at(-1));
  const next = then.slice(then.indexOf(name)).find((each) => today.includes(each));
  return next ? today.indexOf(next) + 1 : today.length;
}

export function storedStep(versions: Versions, step: number): StoredStep {
  const name = namesIn(versions.at(-1))[step - 1] ?? null;
  return name === null || name === nameOf(versions, step) ? step : name;
}

/** The names of the answers of a step, in version 1 and today. */
function answersOf(versions: Versions, step: number) {
  const today = stepsIn(versions.at(-1))[step - 1];
  const first = stepsIn(versions[0]).find(({ name }) => name === today?.name);
  return [first, today].map((each) => each?.answers?.map(([name]) => name));
}

/** Returns today's index of a stored answer, from 0, or null if today's step has no such answer. */
export function findAnswer(versions: Versions, step: number, stored: StoredStep): number | null {
  if (versions.length === 0) return typeof stored === 'number' ? stored : null;
  const [first = [], today = []] = answersOf(versions, step);
  const index = today.indexOf(typeof stored === 'number' ? (first[stored] ?? '') : stored);
  return index < 0 ? null : index;
}

export function storedAnswer(versions: Versions, step: number, answer: number): StoredStep {
  const [first = [], today = []] = answersOf(versions, step);
  return first[answer] === today[answer] ? answer : (today[answer] ?? answer);
}

/** The steps that are done: the first so many of version 1, or their names. */
export type DoneSteps = number | readonly string[];

const namesDone = (versions: Versions, done: DoneSteps): readonly (string | null)[] =>
  typeof done === 'number' ? namesIn(versions[0]).slice(0, Math.max(0, done)) : done;

/** For each step of today, whether it is done. */
export const stepsDone = (versions: Versions, done: DoneSteps): readonly boolean[] =>
  namesIn(versions.at(-1)).map((name) => namesDone(versions, done).includes(name));

/** Marks all steps up to `step` as done, and returns the value to store. */
export function doneUpTo(versions: Versions, done: DoneSteps, step: number): DoneSteps {
  const names = [...new Set([...namesDone(versions, done), ...namesIn(versions.at(-1)).slice(0, step)])];
  const first = namesDone(versions, names.length);
  return names.every((name) => first.includes(name)) ? names.length : names.filter((name) => name !== null);
}
