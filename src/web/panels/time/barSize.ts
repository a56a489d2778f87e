// The responsive size of the time bar, from media queries. Controls that do not fit move into its menu.
import { useSyncExternalStore } from 'react';

/**
 * Which controls fit. `small`: play, clock and track. `middle`: also the event buttons. `wide`: also the
 * speed.
 */
type BarSize = 'small' | 'middle' | 'wide';

const small = '(max-width: 640px), (max-height: 560px)';
const middle = '(max-width: 1100px)';

const subscribe = (listener: () => void): (() => void) => {
  const lists = [small, middle].map((query) => matchMedia(query));
  for (const list of lists) list.addEventListener('change', listener);
  return () => lists.forEach((list) => list.removeEventListener('change', listener));
};

const read = (): BarSize =>
  matchMedia(small).matches ? 'small' : matchMedia(middle).matches ? 'middle' : 'wide';

export const useBarSize = (): BarSize => useSyncExternalStore(subscribe, read);
