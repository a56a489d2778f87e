// A headline at a pace that can be read: while a step plays, one that passes in an instant is left out.
import { useEffect, useState } from 'react';

/** Wall ms for which a text must have been true before it is shown, and for which it then stays. */
const SETTLE_MS = 250;
const STAY_MS = 1000;

/** `first` is shown until then. Before and after the play, the text is shown at once. */
export function useSteady(text: string, isPlaying: boolean, first = text): string {
  const [shown, setShown] = useState(first);
  const [read, setRead] = useState<string | null>(null);
  if (!isPlaying && shown !== text) setShown(text);
  useEffect(() => {
    const timer = setTimeout(setRead, STAY_MS - SETTLE_MS, shown);
    return () => clearTimeout(timer);
  }, [shown]);
  useEffect(() => {
    if (read !== shown) return;
    const timer = setTimeout(setShown, SETTLE_MS, text);
    return () => clearTimeout(timer);
  }, [text, read, shown]);
  return shown;
}
