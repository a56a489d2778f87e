// The store for whether this tab's version is cached for offline use, and whether an update is available.
// Boundary: web/offline talks to the service worker.
import { create } from 'zustand';
import { keepOffline } from '../offline/register';
import type { Offline } from '../offline/register';
import { arrival } from './opening';
import { useStore } from './stores';

export const useOffline = create<Offline>(() => ({ status: null, hasUpdate: false }));

/** Starts caching the site for offline use. The download waits until the first run is on screen. */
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
