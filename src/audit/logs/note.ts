// Adds one line to the run of its process. Boundary: scan.ts finds the line and the run, and knows nothing of their meaning.
import { isRoutine } from '../../engine/log/table';
import type { LogEvent } from '../../engine/log/table';
import { noteClues } from './clues';
import { noteFact, settle } from './facts';
import { endLife, isOfCrash, noteLife } from './life';
import type { LogLine } from './line';
import { noteChosenReplica, noteReconfiguration } from './reconfiguration';
import type { Run } from './run';
import type { Quoted, Role } from './types';

const roles: Readonly<Record<string, Role>> = { M: 'master', S: 'replica', X: 'sentinel' };

/** `event` is null if the table does not have the message. */
export function noteLine(run: Run, line: LogLine, event: LogEvent | null, quote: () => Quoted): void {
  if (line.at !== null) run.last = Math.max(run.last, line.at);
  run.role = roles[line.letter] ?? run.role;
  if (isOfCrash(run, line, event, quote)) return;
  if (line.at !== null && line.letter !== 'C') run.wroteAt = run.last;
  if (event && line.at !== null) noteClues(run, event, line.at);
  const kind = event && !isRoutine(event.type) ? noteFact(run, event, line.at, quote) : null;
  if (event) noteChosenReplica(run, event);
  if (event) noteReconfiguration(run, event, quote);
  noteLife(run, line, { event, kind }, quote);
}

export function endRun(run: Run): void {
  settle(run, run.last);
  endLife(run);
}
