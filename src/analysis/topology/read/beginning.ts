// Whether a text that somebody pastes is one of these outputs, by its beginning.
// Boundary: a transcript may quote such outputs. Its first line is its world, and then it is none.
import { readTopology } from './topology';

const BEGINNING = 5000;
const world = /^(?:\s*#.*\n)*\s*(?:cluster|sentinel|replication|standalone)(?: [\w-]+=\S+)*\s*?(?:\n|$)/;

export function isTopology(text: string): boolean {
  const beginning = text.slice(0, BEGINNING);
  if (world.test(beginning)) return false;
  const read = readTopology(beginning);
  return 'read' in read || read.why === 'tooMany';
}
