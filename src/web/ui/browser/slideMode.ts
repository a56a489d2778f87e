// Slide mode, in which pictures have large text. It is on in Present, unless the viewport is too narrow, as
// on a phone.
import { useSyncExternalStore } from 'react';
import { useStore } from '../../store/index.ts';

/**
 * The media query for a viewport that is wide enough for slide mode. present.css and embed.css use the same
 * widths. An iframe needs less, since a slide deck scales its slides up from about 960 px.
 */
const slideWidthQuery = matchMedia(`(min-width: ${window.parent === window ? 1000 : 800}px)`);

export const isSlideMode = (): boolean => useStore.getState().presenting && slideWidthQuery.matches;

/** Calls `listener` whenever slide mode may have changed. Returns a function that unsubscribes. */
export function onSlideModeChange(listener: () => void): () => void {
  slideWidthQuery.addEventListener('change', listener);
  const stop = useStore.subscribe((now, before) => now.presenting !== before.presenting && listener());
  return () => {
    slideWidthQuery.removeEventListener('change', listener);
    stop();
  };
}

export const useIsSlideMode = (): boolean => useSyncExternalStore(onSlideModeChange, isSlideMode);
