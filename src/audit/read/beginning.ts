// Whether a text that somebody pastes is one of these outputs, by its beginning.
// Boundary: a transcript may quote such outputs. Its first line is its world, and then it is none.
import { readText, unfenced } from '../../runs/transcript';
import { readTopology } from './readTopology';

/** The redis.conf that comes with Redis has a hundred lines of comments before its first directive. */
const BEGINNING = 50_000;
const world = /^(?:cluster|sentinel|replication|standalone)(?: +[\w-]+=\S+)*$/;

function isTranscript(beginning: string): boolean {
  const lines = beginning.split('\n').map((line) => line.trim());
  return world.test(lines.find((line) => line !== '' && !line.startsWith('#')) ?? '');
}

/** A log counts, too. */
export function isTopology(text: string): boolean {
  const beginning = text.slice(0, BEGINNING);
  if (isTranscript(beginning)) return false;
  const read = readTopology(beginning);
  return 'read' in read || read.why !== 'nothing';
}

export const MOST_LOG_BYTES = 200 * 1024 * 1024;
const logLine =
  /\d:[MSCX] (?:\d\d? \w{3} \d{4} [\d:.]{12}|\d{4}-[\d:.T+Z-]{18,25}|\d{13}) [.*#-] |"pid\\?":\d+,\\?"role|pid=\d+ role=\S{1,10} timestamp=|\*\*\* FATAL CONFIG FILE ERROR/;
const otherJson = /^\s*\{(?!"(?:log|pid)")/;

/** Whether audit/logs is worth loading for this text. */
export function isLog(text: string): boolean {
  const beginning = text.slice(0, BEGINNING);
  return logLine.test(text) && !otherJson.test(beginning) && !isTranscript(unfenced(beginning));
}

/** A log is read even if some of its bytes are no UTF-8, as after a crash. */
export function readLogOrText(
  bytes: Uint8Array,
  encoding: string | null = null,
): ReturnType<typeof readText> {
  const decoder = new TextDecoder();
  const isPlainLog = encoding === null && isLog(decoder.decode(bytes.subarray(0, BEGINNING)));
  return isPlainLog ? decoder.decode(bytes) : readText(bytes, encoding);
}
