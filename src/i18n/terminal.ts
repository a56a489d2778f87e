// Texts around terminals. What redis-cli prints is the same in every language.
import type { Hint } from '../runs/share/refusal';

export interface TerminalTexts {
  readonly windows: string;
  /** In front of the choice between two compared worlds. */
  readonly whose: string;
  readonly to: string;
  readonly client: (name: string) => string;
  readonly follow: string;
  readonly more: string;
  readonly close: (window: string) => string;
  readonly interrupt: string;
  readonly output: (window: string) => string;
  readonly line: (window: string) => string;
  /** In front of commands to begin with. */
  readonly try: string;
  readonly keys: string;
  /** Keys that a touch keyboard lacks. */
  readonly touch: Readonly<Record<'Tab' | 'ArrowUp' | 'ArrowDown', string>>;
  readonly still: string;
  readonly waiting: string;
  readonly waitingStill: string;
  /** So many lines of a pasted block were taken for output. */
  readonly skipped: (lines: number) => string;
  /** A server runs in the foreground. */
  readonly held: (server: string, waitingLines: number) => string;
  /** A printed line. The shell's help and advice are English in the run, and are translated when shown. */
  readonly printed: (line: string) => string;
  readonly editor: Readonly<Record<'save' | 'cancel', string>>;
  /** What is taken as it stands, although its writer hardly meant it. The shell may have refused the line. */
  readonly odd: (hint: Hint) => string;
}
