// Which connection of a real program has sent a write, and with which command. Source: SPEC W7.
// Boundary: a short text for the row; nothing in a run depends on it.
import type { Asked } from '../client/sockets';
import { redacted } from '../server/clients/redacted';
import { cutAtLetter, quoteArgument } from '../server/quoting';
import type { Sender, Write } from './write';

const MOST_WORDS = 8;
const LONGEST_WORD = 48;

/** The commands whose arguments do not tell what they have written. */
const indirect = /^(?:eval|evalsha|exec)$/i;

const shortened = (word: string): string =>
  word.length <= LONGEST_WORD ? word : `${cutAtLetter(word, LONGEST_WORD)}...`;

export function senderOf({ program, argv }: Asked, writes: readonly Write[]): Sender {
  const [name = ''] = argv;
  const words = indirect.test(name) ? [name, '->', ...writes.map(({ key }) => key)] : redacted(argv);
  const shown = words.slice(0, MOST_WORDS).map((word) => quoteArgument(shortened(word)));
  if (words.length > MOST_WORDS) shown.push('...');
  return { immutable: true, program, command: shown.join(' ') };
}
