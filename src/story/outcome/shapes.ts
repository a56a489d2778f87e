// The types that the finders of outcomes and their sentences share. An outcome is plain data that says what
// came of an action.
import type { KeyView } from '../../worker/key/keyView';
import type { RunFacts } from '../state/facts';
import type { UserAction } from './latestAction';

export interface OutcomeBase {
  /** Selects the function that puts the outcome into words. */
  readonly kind: string;
  /**
   * The last note that the outcome accounts for, such as a job's end. Only a later event takes the headline
   * from it. The default is the action's own note.
   */
  readonly through?: Readonly<Record<'n' | 'at', number>>;
}

/** The followed key, for sentences that show its state. */
export interface FollowedKeyOptions {
  /** The state of the followed key, or null if no key is followed. */
  readonly keyView: KeyView | null;
  /** Whether a lesson wrote the key, and the reader has done nothing yet. */
  readonly isScripted?: boolean | undefined;
}

/** Returns what has come of an action so far, or null to leave it to the next finder or to the situation. */
export type OutcomeFinder<O extends OutcomeBase> = (
  action: UserAction,
  facts: RunFacts,
  keyView: KeyView | null,
) => O | null;
