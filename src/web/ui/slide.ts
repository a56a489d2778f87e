// Whether pictures get the large letters of a slide. A phone that presents has no room for them.
import { useSyncExternalStore } from 'react';
import { useStore } from '../store';

/** present.css has the same width. */
const wide = matchMedia('(min-width: 1000px)');

export const isSlide = (): boolean => useStore.getState().presenting && wide.matches;

/** Returns a function that stops listening. */
export function onSlideChange(listener: () => void): () => void {
  wide.addEventListener('change', listener);
  const stop = useStore.subscribe((now, before) => now.presenting !== before.presenting && listener());
  return () => {
    wide.removeEventListener('change', listener);
    stop();
  };
}

export const useIsSlide = (): boolean => useSyncExternalStore(onSlideChange, isSlide);
