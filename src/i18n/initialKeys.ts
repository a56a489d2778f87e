// The words for keys of time 0 that are gone. Boundary: types only.
import type { Loss, Said } from './situation';

export interface InitialKeysTexts {
  /** In place of a headline that speaks of all keys. */
  readonly incomplete: string;
  /** Short enough for half a phone. */
  headline(lost: Readonly<{ keys: number; writes: number }>): string;
  /** All that is lost, the initial keys first. */
  lost(cost: Loss): string;
  /** A master has deleted the keys of slots that it does not own, right after it loaded them. */
  deletedAtStart(of: Readonly<{ node: string; deleted: number; loaded: number }>): Said;
  /** Nothing is lost yet, but only `holder` has it. */
  lacks(master: string, holder: string): string;
  /** `holder` has keys of a slot that is not its own. */
  stranded(holder: string, of: Readonly<{ slot: number; owner: string; keys: number }>): string;
  /** Like `lacks`, and `holder` is about to copy that master. */
  willLose(master: string, holder: string): string;
}
