// The types that the finders of outcomes and their sentences share. An outcome is plain data that says what
// came of an action.
import type { KeyView } from '../../worker/key/keyView.ts';
import type { RunFacts } from '../state/facts.ts';
import type { UserAction } from './latestAction.ts';

export interface OutcomeBase {
  /**
   * The last note that the outcome covers, such as the end of a run of redis-cli --cluster. Only an event
   * after this note replaces the outcome in the headline. The default is the action's own note.
   */
  readonly through?: Readonly<Record<'n' | 'at', number>>;
}

/**
 * Returns what has come of an action so far, or null if this finder does not apply. The next finder is then
 * tried, and after the last one the headline describes the situation.
 */
export type OutcomeFinder<O> = (action: UserAction, facts: RunFacts, keyView: KeyView | null) => O | null;

/**
 * A value for `OutcomeBase.through` that no event is newer than. It is for finders that check for later
 * events themselves.
 */
export const UNTIL_NOW = { n: Number.MAX_SAFE_INTEGER, at: Number.MAX_SAFE_INTEGER };
