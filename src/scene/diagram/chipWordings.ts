// Chooses one wording for all chips of a picture, so that equal copies of a value look equal. Pure.
import type { FollowedKeyChip } from './input';

/**
 * Returns the index of the longest wording that fits in every chip. A chip in which no wording fits does not
 * count.
 */
export const sharedWordingIndex = (
  chips: readonly FollowedKeyChip[],
  fits: (text: string, node: string) => boolean,
): number =>
  Math.max(0, ...chips.map(({ node, wordings }) => wordings.findIndex((text) => fits(text, node))));
