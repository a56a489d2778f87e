// The logs among the files of `audit` and `figure`. Boundary: audit/logs tells their story.
import { statSync } from 'node:fs';
import { scan, separate, storyOf } from '../../audit/logs';
import type { Scanned, Story } from '../../audit/logs';
import { isLog, MOST_LOG_BYTES, readLogOrText } from '../../audit/read';
import { textIn } from './input';
import type { Input } from './input';
import { UsageError } from './options';

function refuseIfLarge(bytes: number): void {
  if (bytes > MOST_LOG_BYTES)
    throw new UsageError(`the files have more than ${MOST_LOG_BYTES / 2 ** 20} MiB; give a part of each log`);
}

function sizeOf(file: string): number {
  try {
    return statSync(file).size;
  } catch {
    return 0; // reading it says what is wrong
  }
}

export const checkSizes = (files: readonly string[]): void =>
  refuseIfLarge(files.reduce((sum, file) => sum + sizeOf(file), 0));

export const logOrTextIn = (file: string, encoding?: string): Input => textIn(file, encoding, readLogOrText);

function scanned(input: Input): Scanned {
  const steps = scan(input);
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

/** The story of the logs, if there are any, and the other texts. */
export function logsIn(inputs: readonly Input[]): { story: Story | null; state: readonly Input[] } {
  refuseIfLarge(inputs.reduce((sum, { text }) => sum + text.length, 0));
  const all = inputs.some(({ text }) => isLog(text)) ? inputs.map(scanned) : [];
  if (all.every(({ runs }) => runs.length === 0)) return { story: null, state: inputs };
  const { logs, state } = separate(all);
  return { story: storyOf(logs), state };
}
