// Debounces a headline so that it can be read: while a step plays, a headline that passes in an instant is
// skipped.
import { useEffect, useState } from 'react';

/** How long a text must stay unchanged before it is shown, in real time. */
const HEADLINE_DEBOUNCE_MS = 250;
/** The minimum time for which a text is shown. */
const MIN_DISPLAY_MS = 1000;

/**
 * Returns `text`, debounced while `isPlaying` and at once otherwise. `initial` is returned until the first
 * update.
 */
export function useDebouncedHeadline(text: string, isPlaying: boolean, initial = text): string {
  const [shown, setShown] = useState(initial);
  const [shownLongEnough, setShownLongEnough] = useState<string | null>(null);
  if (!isPlaying && shown !== text) setShown(text);
  useEffect(() => {
    const timer = setTimeout(setShownLongEnough, MIN_DISPLAY_MS - HEADLINE_DEBOUNCE_MS, shown);
    return () => clearTimeout(timer);
  }, [shown]);
  useEffect(() => {
    if (shownLongEnough !== shown) return;
    const timer = setTimeout(setShown, HEADLINE_DEBOUNCE_MS, text);
    return () => clearTimeout(timer);
  }, [text, shownLongEnough, shown]);
  return shown;
}
