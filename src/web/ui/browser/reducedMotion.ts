// Decides whether the page animates.
import type { State } from '../../store/index.ts';

const reducedMotionQuery = matchMedia('(prefers-reduced-motion: reduce)');

/**
 * Whether animations are reduced: by the user's setting or, if that is `auto`, by the system's preference.
 */
export const isMotionReduced = (motion: State['settings']['motion']): boolean =>
  motion === 'reduced' || (motion === 'auto' && reducedMotionQuery.matches);
