// What a student hands in: a link to the run, with the lesson, the part and the predictions in its query:
// ?handed=lost.task&v=2&said=gone.stays.-#d1:… Positions stand for missing names, as in lost.4 and 1.1.-.
// Boundary: addresses only; the run has its hash in it, and verdict.ts judges it.
import { printLink } from '../runs/share/codec';
import type { SharedRun } from '../runs/share/run';
import { isName } from './names';

export interface Task {
  /** The name of a lesson of the page; OWN for one from a link or a file. */
  readonly lesson: string;
  readonly version: number;
  /** The name of the task's step, or the position of its part, from 1. */
  readonly part: string | number;
  /** The answer (its name, or from 0) that was chosen for each question of the lesson, in order; null: none. */
  readonly said: readonly (string | number | null)[];
}

export const OWN = 'own';
const NAME = /^[a-z][a-z0-9_-]{0,40}$/i;
const MOST_QUESTIONS = 99;

/** `page` is the address of the page. Null when the run is too large for a link. */
export async function printHandedIn(
  page: string,
  { lesson, version, part, said }: Task,
  run: SharedRun,
): Promise<string | null> {
  const link = await printLink(run);
  const name = NAME.test(lesson) ? lesson : OWN;
  const words = said.map((answer) => answer ?? '-').join('.');
  const task = `${name}.${part}${version > 1 ? `&v=${version}` : ''}`;
  return link && `${page.split(/[?#]/)[0]}?handed=${task}${words && `&said=${words}`}#${link}`;
}

/** `query` is that of a link. Null when it names no task. */
export function readTask(query: string): Task | null {
  const input = new URLSearchParams(query);
  const [, lesson = '', word = ''] = /^([\w-]+)\.([\w-]+)$/.exec(input.get('handed') ?? '') ?? [];
  const part = nameOrNumber(word);
  const version = nameOrNumber(input.get('v') ?? '1');
  if (!NAME.test(lesson) || !part || typeof version !== 'number') return null;
  const said = (input.get('said') ?? '').split('.').slice(0, MOST_QUESTIONS);
  return { lesson, version, part, said: input.get('said') ? said.map(nameOrNumber) : [] };
}

const nameOrNumber = (word: string): string | number | null =>
  /^\d{1,3}$/.test(word) ? Number(word) : isName(word) ? word : null;
