// Builds the text of a bug report when the engine throws: the error, and the run as a transcript that
// reproduces it.
// Boundary: loaded only when it is needed; nothing in here may throw again.
import { copyRun } from '../../runs/transcript/copy';
import type { FromWorker } from '../../worker/protocol';

export function formatBugReport({ error, what, triple }: Extract<FromWorker, { type: 'panic' }>): string {
  return [error, `while it handled ${what}`, triple ? formatRunSafely(triple) : ''].join('\n\n');
}

function formatRunSafely(triple: Parameters<typeof copyRun>[0]): string {
  try {
    return copyRun(triple);
  } catch {
    return JSON.stringify(triple);
  }
}
