// Chooses the slot that is marked with a pin. Pure.
import { keySlot } from '../../engine/server/keyspace/slot';
import type { StageInput, StageKey } from '../diagram/input';

type Keys = Pick<StageInput, 'draftKeys'> & { readonly key?: Pick<StageKey, 'slot'> | null };

/**
 * Returns the slot of the first key that is being typed, or else of the followed key. Null if there is
 * neither.
 */
export const pinnedSlot = ({ draftKeys: [draft] = [], key }: Keys): number | null =>
  draft === undefined ? (key?.slot ?? null) : keySlot(draft);
