// A hook that tracks whether the browser is online.
import { useSyncExternalStore } from 'react';

function watchNetwork(onChange: () => void): () => void {
  const eventTypes = ['online', 'offline'];
  for (const type of eventTypes) addEventListener(type, onChange);
  return () => eventTypes.forEach((type) => removeEventListener(type, onChange));
}

export const useIsOnline = (): boolean => useSyncExternalStore(watchNetwork, () => navigator.onLine);
