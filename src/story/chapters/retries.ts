// The steps of a chain of causes, with a replica's repeated attempts at a full copy folded into the latest. Pure.
import { isAction } from '../../engine/actions/notes';
import type { Note } from '../state/run';

export interface Caused {
  readonly note: Note;
  /** The main line first. */
  readonly because: readonly Caused[];
}

export interface ChainStep {
  readonly note: Note;
  /** Its causes besides the next step. */
  readonly besides: readonly Caused[];
  readonly times: number;
}

/** The most notes that one attempt has in a chain. */
const LONGEST_ATTEMPT = 8;

const isRepeat = (one: ChainStep, other?: ChainStep): boolean =>
  other?.note.type === one.note.type && other.note.process === one.note.process && other.besides.length === 0;

/** The attempt that the line begins with, and how often it comes in a row. A step that is no part of one comes once. */
function firstOf(line: readonly ChainStep[]): { readonly length: number; readonly times: number } {
  for (let length = 1; length <= LONGEST_ATTEMPT; length++) {
    const attempt = line.slice(0, length);
    if (!attempt.some(({ note }) => note.type === 'fullResync')) continue;
    const comesAt = (start: number): boolean => attempt.every((step, at) => isRepeat(step, line[start + at]));
    let times = 1;
    while (comesAt(times * length)) times++;
    if (times > 1) return { length, times };
  }
  return { length: 1, times: 1 };
}

/** The main line from `cause` on. */
export function stepsOf(cause: Caused): readonly ChainStep[] {
  const line: ChainStep[] = [];
  for (let next: Caused | undefined = cause; next; next = next.because[0])
    line.push({ note: next.note, besides: next.because.slice(1), times: 1 });
  const steps: ChainStep[] = [];
  while (line.length > 0) {
    const { length, times } = firstOf(line);
    for (const step of line.splice(0, length * times).slice(0, length)) steps.push({ ...step, times });
  }
  return steps;
}

/** The action that a loss goes back to, if other steps lie between them. */
export function beginningOf(loss: Caused): Note | null {
  const [, ...steps] = stepsOf(loss);
  const first = steps.at(-1)?.note;
  return loss.note.type === 'writeLost' && steps.length > 1 && first && isAction(first) ? first : null;
}
