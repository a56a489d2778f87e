// Builds the text of a bug report when the engine throws: the error, and the run as a transcript that
// reproduces it.
// Boundary: nothing in here may throw again.
import type { Triple } from '../../runs/transcript/script';
import type { FromWorker } from '../../worker/protocol';

export async function formatBugReport({
  error,
  what,
  triple,
}: Extract<FromWorker, { type: 'panic' }>): Promise<string> {
  return [error, `while it handled ${what}`, triple ? await formatRunSafely(triple) : ''].join('\n\n');
}

/** Returns the run as a transcript, or as JSON if the printer cannot be loaded or fails. */
async function formatRunSafely(triple: Triple): Promise<string> {
  try {
    const { copyRun } = await import('../../runs/transcript/copy');
    return copyRun(triple);
  } catch {
    return JSON.stringify(triple);
  }
}
