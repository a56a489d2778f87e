// Whether a text that somebody pastes is one of these outputs, by its beginning.
// Boundary: a transcript may quote such outputs. Its first line is its world, and then it is none.
import { readTopology } from '../readTopology';

/** The redis.conf that comes with Redis has a hundred lines of comments before its first directive. */
export const BEGINNING = 50_000;
const world = /^(?:cluster|sentinel|replication|standalone|lab)(?: +[\w-]+=\S+)*$/;

export function isTranscript(beginning: string): boolean {
  const lines = beginning.split(/[\r\n]/).map((line) => line.trim());
  return world.test(lines.find((line) => line !== '' && !line.startsWith('#')) ?? '');
}

/** A log counts, too. */
export function isTopology(text: string): boolean {
  const beginning = text.slice(0, BEGINNING);
  if (isTranscript(beginning)) return false;
  const read = readTopology(beginning);
  return 'read' in read || read.why !== 'nothing';
}
