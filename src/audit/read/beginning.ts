// Whether a text that somebody pastes is one of these outputs, by its beginning.
// Boundary: a transcript may quote such outputs. Its first line is its world, and then it is none.
import { readTopology } from './readTopology';

/** The redis.conf that comes with Redis has a hundred lines of comments before its first directive. */
const BEGINNING = 50_000;
const world = /^(?:cluster|sentinel|replication|standalone)(?: +[\w-]+=\S+)*$/;

/** A log counts, too: its reader says what to paste instead. */
export function isTopology(text: string): boolean {
  const beginning = text.slice(0, BEGINNING);
  const lines = beginning.split('\n').map((line) => line.trim());
  if (world.test(lines.find((line) => line !== '' && !line.startsWith('#')) ?? '')) return false;
  const read = readTopology(beginning);
  return 'read' in read || read.why !== 'nothing';
}
