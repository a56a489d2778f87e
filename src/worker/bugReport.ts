// Builds the text of a bug report when the engine throws: the error, and the run as a transcript that
// reproduces it.
// Boundary: nothing in here may throw again.
import { copyRun } from '../runs/transcript/copy';
import type { RunSoFar, ToWorker } from './protocol';

/** Returns the report for an error that was thrown while handling `message`. `run` is null if it never began. */
export function formatBugReport(error: string, message: ToWorker, run: RunSoFar | null): string {
  return [error, `while it handled ${JSON.stringify(message)}`, run ? formatRunSafely(run) : ''].join('\n\n');
}

function formatRunSafely(run: RunSoFar): string {
  try {
    return copyRun(run);
  } catch {
    return JSON.stringify(run);
  }
}
