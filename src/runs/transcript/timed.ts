// An action with its instant on one line, both ways: 4212.204ms kill n1. Links, files and `at` lines of transcripts use it.
// Source: the transcript format. Boundary: the engine says whether the action makes sense at that instant.
import type { Instant, TimedAction } from '../../engine/record';
import { parseAction, printAction } from './actions';
import { parseTime, printTime, TIME_EXAMPLE } from './quantities';
import { tokensOf, Wrong } from './script';
import type { Mistake } from './script';

export const printTimed = ({ at, action }: TimedAction): string => `${printTime(at)} ${printAction(action)}`;

/** `listed` are the names of servers that the world lists. */
export function parseTimed(text: string, listed: readonly string[] = []): TimedAction | Mistake {
  try {
    const [when, ...action] = tokensOf(text);
    const at = when ? parseTime(when.text) : null;
    if (at === null) throw new Wrong(when?.column ?? 1, `expected ${TIME_EXAMPLE}`);
    return { at: at as Instant, action: parseAction(text, action, text.trimEnd().length + 1, listed) };
  } catch (wrong) {
    if (!(wrong instanceof Wrong)) throw wrong;
    return { line: 1, column: wrong.column, message: wrong.message };
  }
}
