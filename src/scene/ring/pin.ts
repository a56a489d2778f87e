// The slot that is marked on the ring. Pure.
import { keySlot } from '../../engine/server/keyspace/slot';
import type { StageInput, StageKey } from '../diagram/stage';

type Keys = Pick<StageInput, 'draftKeys'> & { readonly key?: Pick<StageKey, 'slot'> | null };

/** That of the first key that is being typed, or else that of the followed one. */
export const pinnedSlot = ({ draftKeys: [draft] = [], key }: Keys): number | null =>
  draft === undefined ? (key?.slot ?? null) : keySlot(draft);
