// Reads the timeout of a blocking command, such as BLPOP or WAIT, from its arguments.

const SECOND_US = 1_000_000;
const MILLISECOND_US = 1000;

/**
 * Converts the timeout of a blocking command to microseconds; 0 means Infinity. An invalid one gives 0, since
 * its error comes at once.
 */
function toMicroseconds(word: string | undefined, unit: number): number {
  const amount = Number(word);
  return amount === 0 ? Infinity : amount > 0 ? Math.ceil(amount * unit) : 0;
}

/** Returns the microseconds for which a command asks to block: 0 for most, and Infinity without a timeout. */
export function blockingTimeOf(argv: readonly string[]): number {
  switch (argv[0]?.toLowerCase()) {
    case 'blpop':
    case 'brpop':
    case 'blmove':
    case 'brpoplpush':
    case 'bzpopmin':
    case 'bzpopmax':
      return toMicroseconds(argv.at(-1), SECOND_US);
    case 'blmpop':
    case 'bzmpop':
      return toMicroseconds(argv[1], SECOND_US);
    case 'wait':
    case 'waitaof':
      return toMicroseconds(argv.at(-1), MILLISECOND_US);
    case 'xread':
    case 'xreadgroup':
      return streamTimeoutOf(argv);
    default:
      return 0;
  }
}

function streamTimeoutOf(argv: readonly string[]): number {
  for (let at = 1; at < argv.length; at++) {
    const option = argv[at]?.toLowerCase();
    if (option === 'streams') break;
    if (option === 'block') return toMicroseconds(argv[at + 1], MILLISECOND_US);
    if (option === 'group') at += 2;
  }
  return 0;
}
