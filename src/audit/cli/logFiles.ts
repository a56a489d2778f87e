// The logs among the files of `audit` and `figure`. Boundary: audit/logs tells their story.
import { statSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { scanLogs, separateLogsFromOutput, buildLogStory } from '../logs/index.ts';
import type { ScannedLog, LogStory } from '../logs/index.ts';
import {
  isGzip,
  looksLikeLog,
  looksLikeServerOutput,
  MAX_LOG_BYTES,
  decodeLogOrText,
  readTopology,
} from '../read/index.ts';
import type { Encoding } from '../../runs/transcript/index.ts';
import { textIn } from '../../node/cli/input.ts';
import type { Input } from '../../node/cli/input.ts';
import { codeOf, UsageError } from '../../node/cli/options.ts';

function refuseIfLarge(bytes: number): void {
  if (bytes > MAX_LOG_BYTES)
    throw new UsageError(`the files have more than ${MAX_LOG_BYTES / 2 ** 20} MiB; give a part of each log`);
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
  function decode(file: string, given: Uint8Array, named?: Encoding) {
    refuseIfLarge(used + given.length);
    const bytes = isGzip(given) ? unpacked(file, given, MAX_LOG_BYTES - used) : given;
    refuseIfLarge((used += bytes.length));
    return decodeLogOrText(bytes, named);
  }
  return (file) => textIn(file, encoding, (bytes, named) => decode(file, bytes, named), MAX_LOG_BYTES - used);
}

function scanned(inputs: readonly Input[]): ScannedLog[] {
  const steps = scanLogs(inputs, Date.now());
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

function isUnreadableLog({ text }: Input): boolean {
  const read = (looksLikeLog(text) || looksLikeServerOutput(text)) && readTopology(text);
  return read && 'why' in read && (read.why === 'log' || read.why === 'nothing');
}

/**
 * Separates the logs from the other inputs. Returns the story of the logs, or null without any, and the other
 * inputs as `state`.
 */
export function logsIn(inputs: readonly Input[]): { story: LogStory | null; state: readonly Input[] } {
  const all = inputs.some(({ text }) => looksLikeLog(text)) ? scanned(inputs) : [];
  if (all.every(({ runs }) => runs.length === 0)) {
    if (inputs.length === 0 || !inputs.every(isUnreadableLog)) return { story: null, state: inputs };
    const names = inputs.map(({ name }) => name).join(', ');
    throw new UsageError(
      `${names}: this log is in a form that cannot be read; give whole lines, with their pid and time`,
    );
  }
  const { logs, state } = separateLogsFromOutput(all);
  return { story: buildLogStory(logs), state };
}
