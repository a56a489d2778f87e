// Builds the `panic` message when the engine throws: the error, and the run in a form that reproduces it.
// Boundary: nothing in here may throw again.
import type { FromWorker, RunSoFar, ToWorker } from './protocol';

/** An error that was thrown while handling `message`. `run` is null if it never began. */
export interface Bug {
  readonly error: string;
  readonly message: ToWorker;
  readonly run: RunSoFar | null;
}

type PrintRun = (run: RunSoFar) => string;

export function panicMessageOf({ error, message, run }: Bug, print: PrintRun): FromWorker {
  const parts = [error, `while it handled ${JSON.stringify(message)}`, run ? printSafely(run, print) : ''];
  return { type: 'panic', run: message.run, error, report: parts.join('\n\n') };
}

function printSafely(run: RunSoFar, print: PrintRun): string {
  try {
    return print(run);
  } catch {
    return JSON.stringify(run);
  }
}
