// What a student hands in: a link to the run, with the lesson, the part and the predictions in its query:
// ?handed=lost.task&v=2&said=gone.stays.-&no=12&by=k3x9q1#d1:… Positions stand for missing names, as in lost.4 and 1.1.-.
// Boundary: addresses only; the run has its hash in it, and verdict.ts judges it.
import { isName } from '../format/names.ts';

export interface Task {
  /** The name of the built-in lesson, or `OWN` for a teacher's lesson from a link or a file. */
  readonly lesson: string;
  readonly version: number;
  /** The name of the task's step, or the position of its part, from 1. */
  readonly part: string | number;
  /**
   * The student's answer to each question of the lesson, in order: its name, its index from 0, or null if
   * none was chosen.
   */
  readonly said: readonly (string | number | null)[];
  /** The checksum that identifies a teacher's own lesson. */
  readonly fingerprint?: string;
  /**
   * A random ID of the student's browser. Links of earlier releases have none, and their student number is
   * the seed of their run.
   */
  readonly by?: string;
  /** The number that the student has entered. */
  readonly number?: number;
  /** An earlier student number, under which this browser gave some of the answers. */
  readonly formerNumber?: number;
  /** The step, from 1, at which work without a run of a task was handed in. */
  readonly leftAt?: number;
  /** Whether the student has looked at the solution. */
  readonly hasSeen?: boolean;
  /** Whether work on this lesson was erased in this browser, to begin as a new student. */
  readonly isAnew?: boolean;
}

export const OWN = 'own';
const NAME = /^[a-z][a-z0-9_-]{0,40}$/i;
const MAX_QUESTIONS = 99;

/** Builds the hand-in URL from the page's address and the task. `link` is the run, as codec.ts prints it. */
export function handedInAddress(page: string, task: Task, link: string): string {
  const { lesson, version, part, said } = task;
  const fields = {
    handed: `${NAME.test(lesson) ? lesson : OWN}.${part}`,
    v: version > 1 ? version : undefined,
    said: said.map((answer) => answer ?? '-').join('.') || undefined,
    of: task.fingerprint,
    no: task.number,
    was: task.formerNumber,
    left: task.leftAt,
    seen: task.hasSeen ? 1 : undefined,
    anew: task.isAnew ? 1 : undefined,
    by: task.by,
  };
  const query = Object.entries(fields).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}=${value}`],
  );
  return `${page.split(/[?#]/)[0]}?${query.join('&')}#${link}`;
}

/** Reads the task from the query string of a handed-in link. Returns null if it names none. */
export function readTask(query: string): Task | null {
  const input = new URLSearchParams(query);
  const [, lesson = '', word = ''] = /^([\w-]+)\.([\w-]+)$/.exec(input.get('handed') ?? '') ?? [];
  const part = nameOrNumber(word);
  const version = nameOrNumber(input.get('v') ?? '1');
  if (!NAME.test(lesson) || !part || typeof version !== 'number') return null;
  const said = (input.get('said') ?? '').split('.').slice(0, MAX_QUESTIONS);
  return { lesson, version, part, said: input.get('said') ? said.map(nameOrNumber) : [], ...notesIn(input) };
}

function notesIn(input: URLSearchParams): Partial<Task> {
  const [fingerprint, by] = ['of', 'by'].map((name) => /^[0-9a-z]{1,12}$/.exec(input.get(name) ?? '')?.[0]);
  const [number, formerNumber, leftAt] = ['no', 'was', 'left'].map(
    (name) => /^\d{1,10}$/.exec(input.get(name) ?? '')?.[0],
  );
  return {
    ...(fingerprint && { fingerprint }),
    ...(by && { by }),
    ...(number && { number: Number(number) }),
    ...(formerNumber && { formerNumber: Number(formerNumber) }),
    ...(leftAt && { leftAt: Number(leftAt) }),
    ...(input.has('seen') && { hasSeen: true }),
    ...(input.has('anew') && { isAnew: true }),
  };
}

const nameOrNumber = (word: string): string | number | null =>
  /^\d{1,3}$/.test(word) ? Number(word) : isName(word) ? word : null;
