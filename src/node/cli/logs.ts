// The logs among the files of `audit` and `figure`. Boundary: audit/logs tells their story.
import { statSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { scan, separate, storyOf } from '../../audit/logs';
import type { Scanned, Story } from '../../audit/logs';
import { isGzip, isLog, isTopology, MOST_LOG_BYTES, readLogOrText, readTopology } from '../../audit/read';
import { textIn } from './input';
import type { Input } from './input';
import { codeOf, UsageError } from './options';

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

function unpacked(file: string, bytes: Uint8Array, room: number): Uint8Array {
  try {
    return gunzipSync(bytes, { maxOutputLength: room + 1 });
  } catch (error) {
    if (codeOf(error) === 'ERR_BUFFER_TOO_LARGE') refuseIfLarge(Infinity);
    throw new UsageError(`cannot unpack ${file === '-' ? 'standard input' : file}: it is damaged or cut off`);
  }
}

/**
 * Returns a function that reads one of these files, and unpacks gzip. The size limit is for all of them
 * together, unpacked.
 */
export function readerOf(files: readonly string[], encoding?: string): (file: string) => Input {
  refuseIfLarge(files.reduce((sum, file) => sum + sizeOf(file), 0));
  let used = 0;
  function decode(file: string, given: Uint8Array) {
    refuseIfLarge(used + given.length);
    const bytes = isGzip(given) ? unpacked(file, given, MOST_LOG_BYTES - used) : given;
    refuseIfLarge((used += bytes.length));
    return readLogOrText(bytes, encoding);
  }
  return (file) => textIn(file, encoding, (bytes) => decode(file, bytes), MOST_LOG_BYTES - used);
}

function scanned(inputs: readonly Input[]): Scanned[] {
  const steps = scan(inputs, Date.now());
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

function isUnreadableLog({ text }: Input): boolean {
  const read = (isLog(text) || isTopology(text)) && readTopology(text);
  return read && 'why' in read && (read.why === 'log' || read.why === 'nothing');
}

/** The story of the logs, if there are any, and the other texts. */
export function logsIn(inputs: readonly Input[]): { story: Story | null; state: readonly Input[] } {
  const all = inputs.some(({ text }) => isLog(text)) ? scanned(inputs) : [];
  if (all.every(({ runs }) => runs.length === 0)) {
    if (inputs.length === 0 || !inputs.every(isUnreadableLog)) return { story: null, state: inputs };
    const names = inputs.map(({ name }) => name).join(', ');
    throw new UsageError(
      `${names}: this log is in a form that cannot be read; give whole lines, with their pid and time`,
    );
  }
  const { logs, state } = separate(all);
  return { story: storyOf(logs), state };
}
