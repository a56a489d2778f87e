// The words for keys of time 0 that are gone. Boundary: types only.
import type { Loss, HeadlineText } from './situation';

export interface InitialKeysTexts {
  /** Replaces a headline that says that all keys are served, while data is missing. */
  readonly incomplete: string;
  /** The headline about lost keys and writes. It has to fit half the width of a phone. */
  headline(lost: Readonly<{ keys: number; writes: number }>): string;
  /** Says what is lost, the initial keys first. */
  lost(cost: Loss): string;
  /** Says that a master has deleted the keys of slots that it does not own, right after it loaded them. */
  deletedAtStart(of: Readonly<{ node: string; deleted: number; loaded: number }>): HeadlineText;
  /** Says that the master lacks data which is not lost yet, because `holder` still has it. */
  lacks(master: string, holder: string): string;
  /** Says that `holder` has keys of a slot that is not its own. */
  stranded(holder: string, of: Readonly<{ slot: number; owner: string; keys: number }>): string;
  /** Says that `holder` is about to copy the master, and will then lose data that the master lacks. */
  willLose(master: string, holder: string): string;
}
