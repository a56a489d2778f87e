// Whether pictures get the large letters of a slide. A phone that presents has no room for them.
import { useSyncExternalStore } from 'react';
import { useStore } from '../store';

/** present.css and embed.css have the same widths. A deck scales its slides up, from about 960 px. */
const wide = matchMedia(`(min-width: ${window.parent === window ? 1000 : 800}px)`);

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
