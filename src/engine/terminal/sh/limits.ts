// The limits of the shell, and how it refuses what it does not do. A refusal is one line, and ends the command line.
// Boundary: a message is a byte string, so our own words are ASCII.

export const limits = {
  /** The most bytes of one command, with its continuation lines and here-documents. */
  text: 256 * 1024,
  /** The most lines of one command, without its here-documents. */
  lines: 500,
  /** The deepest nesting of loops, brackets and substitutions. */
  depth: 32,
  /** The deepest nesting of scripts that call scripts. */
  scripts: 16,
  /** The most words of one command or loop, after expansion. */
  words: 100_000,
  /** The most bytes of one variable, of one command's words, and of what one command writes into a pipe. */
  bytes: 4 * 1024 * 1024,
  /**
   * The work budget of one command line, in steps. A command takes STEPS_PER_COMMAND, and a byte that is
   * read, written or matched takes one.
   */
  steps: 40_000_000,
  variables: 200,
  /** The most background jobs of one window. Servers do not count. */
  jobs: 32,
} as const;

export const STEPS_PER_COMMAND = 320;
/**
 * The steps that a line gets back for each second that it has slept, so that a loop with `sleep` can run for
 * ever.
 */
export const STEPS_PER_SECOND = 400_000;
/** The steps for each number of seq, which costs its time also when it goes to /dev/null. */
export const STEPS_PER_NUMBER = 12;

/** The error for something that this shell does not do, although bash would. */
export class ShellRefusal extends Error {
  readonly status: number;
  constructor(message: string, status: number) {
    super(message);
    this.status = status;
  }
}

export function refuse(message: string, status = 2): never {
  throw new ShellRefusal(message, status);
}

/** The steps that a command line has taken so far. */
export interface Meter {
  steps: number;
}

export function spend(meter: Meter, steps: number): void {
  meter.steps += steps;
  if (meter.steps > limits.steps)
    refuse('sh: stopped. One line may run about 100,000 commands, or handle 40 MB of text.');
}

export function checkBytes(length: number): void {
  if (length > limits.bytes) refuse('sh: stopped. A variable, a pipe or a command may hold 4 MiB.');
}

export function checkWords(count: number): void {
  if (!(count <= limits.words)) refuse('sh: stopped. A list may have 100,000 words.');
}
