// Fits the page above an on-screen keyboard. Android shrinks the layout viewport, as index.html asks it to.
// Safari shrinks only the visual viewport, and scrolls the top of the page out of sight.
import { useEffect, useSyncExternalStore } from 'react';

/** The visible height up to which the page assumes that a keyboard is up while the user types. */
const MAX_HEIGHT_ABOVE_KEYBOARD_PX = 560;

function subscribe(listener: () => void): () => void {
  visualViewport?.addEventListener('resize', listener);
  return () => visualViewport?.removeEventListener('resize', listener);
}

/**
 * Returns the visible height in px if it is low enough to suggest an on-screen keyboard, or else null. The
 * height is multiplied by the zoom scale, so that a pinch zoom does not count as a keyboard.
 */
function lowVisibleHeight(): number | null {
  const height = Math.round(visualViewport ? visualViewport.height * visualViewport.scale : innerHeight);
  return height <= MAX_HEIGHT_ABOVE_KEYBOARD_PX ? height : null;
}

/**
 * Returns the height in px that an on-screen keyboard leaves for the page. Null unless the user is typing and
 * the viewport is low enough to suggest such a keyboard.
 */
export function useHeightAboveKeyboard(isTyping: boolean): number | null {
  const height = useSyncExternalStore(subscribe, () => (isTyping ? lowVisibleHeight() : null));
  useEffect(() => {
    if (height !== null) scrollTo(0, 0);
  }, [height]);
  return height;
}
