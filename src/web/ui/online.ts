// A hook that tracks whether the browser is online.
import { useSyncExternalStore } from 'react';

function watchNetwork(onChange: () => void): () => void {
  const signs = ['online', 'offline'];
  for (const sign of signs) addEventListener(sign, onChange);
  return () => signs.forEach((sign) => removeEventListener(sign, onChange));
}

export const useIsOnline = (): boolean => useSyncExternalStore(watchNetwork, () => navigator.onLine);
