// Whether this tab's version is saved for offline use, and whether there is a later one. Boundary: web/offline finds that out.
import { create } from 'zustand';
import { keepOffline } from '../offline/register';
import type { Offline } from '../offline/register';
import { arrival } from './opening';
import { useStore } from './stores';

export const useOffline = create<Offline>(() => ({ status: null, hasUpdate: false }));

/** The download waits until the first run is on the screen. */
export function startOffline(): void {
  const opened = new Promise<void>((resolve) => {
    const stop = useStore.subscribe(({ run }) => {
      if (!run) return;
      stop();
      resolve();
    });
  });
  keepOffline(opened.then(arrival), useOffline.setState).catch(() => null); // a browser may forbid all storage
}
