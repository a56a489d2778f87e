// What a student hands in: a link to the run, with the lesson, the part and the predictions in its query:
// ?handed=lost.2&said=1.0.-#d1:… Boundary: addresses only; the run has its hash in it, and verdict.ts judges it.
import { printLink } from '../runs/share/codec';
import type { SharedRun } from '../runs/share/run';

export interface Task {
  /** The name of a lesson of the page; OWN for one from a link or a file. */
  readonly lesson: string;
  /** From 1. */
  readonly part: number;
  /** The answer (from 0) that was chosen for each question of the lesson, in order; null: none. */
  readonly said: readonly (number | null)[];
}

export const OWN = 'own';
const NAME = /^[a-z][a-z0-9_-]{0,40}$/i;
const MOST_QUESTIONS = 99;

/** `page` is the address of the page. Null when the run is too large for a link. */
export async function printHandedIn(
  page: string,
  { lesson, part, said }: Task,
  run: SharedRun,
): Promise<string | null> {
  const link = await printLink(run);
  const name = NAME.test(lesson) ? lesson : OWN;
  const words = said.map((answer) => answer ?? '-').join('.');
  return link && `${page.split(/[?#]/)[0]}?handed=${name}.${part}${words && `&said=${words}`}#${link}`;
}

/** `query` is that of a link. Null when it names no task. */
export function readTask(query: string): Task | null {
  const input = new URLSearchParams(query);
  const [, lesson = '', part = ''] = /^([\w-]+)\.(\d{1,3})$/.exec(input.get('handed') ?? '') ?? [];
  if (!NAME.test(lesson) || Number(part) < 1) return null;
  const said = (input.get('said') ?? '').split('.').slice(0, MOST_QUESTIONS);
  const answers = said.map((word) => (/^\d{1,2}$/.test(word) ? Number(word) : null));
  return { lesson, part: Number(part), said: input.get('said') ? answers : [] };
}
