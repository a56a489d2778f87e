// Applies one log line to the run of its process, by passing it to each module that records something from
// it.
// Boundary: scan.ts finds the line and its run, and does not interpret them.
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

/**
 * Records all that one log line says on the run of its process. `event` is null if the message is unknown.
 * `quote` returns the line for display.
 */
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

/**
 * Completes a run after its last line: adds the pending fact, and a crash or failed start that the ending
 * implies.
 */
export function endRun(run: Run): void {
  settle(run, run.last);
  endLife(run);
}
