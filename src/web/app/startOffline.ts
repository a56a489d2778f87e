// Starts saving the site for offline use. A figure never does.
import { enableOfflineUse } from '../offline/register.ts';
import { controls, waitForState } from '../store/index.ts';
import { useOffline } from '../store/page/offline.ts';

/**
 * Starts caching the site for offline use. The download waits until the first run is on screen, and for
 * `preloaded`: files that are still on their way would be downloaded twice.
 */
export function startOffline(preloaded: Promise<void>): void {
  const opened = waitForState(({ run }) => run !== null);
  const started = opened.then(controls.whenRunLoaded).then(() => preloaded);
  enableOfflineUse(started, useOffline.setState).catch(() => null); // a browser may forbid all storage
}
