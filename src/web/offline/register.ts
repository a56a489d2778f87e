// The page's side of offline use: registers the service worker, checks for updates, and reports the status.
// Boundary: only the playground and the editor of a whole site do this, and never in an iframe. It never
// reloads the page.
import { SERVICE_WORKER, VERSION_META } from '../../runs/share/siteFiles';
import { lockVersion, isWorkerHosted, isVersionCached, uninstall } from './versions';

export interface OfflineState {
  /** The state of caching this tab's version of the site, or null if offline use is unavailable. */
  readonly status: 'saving' | 'ready' | 'failed' | null;
  /** Whether a newer version of the site has been cached. */
  readonly hasUpdate: boolean;
}

/** The installation of the site that this tab belongs to. */
interface SiteCopy {
  readonly scope: string;
  readonly version: string;
  readonly report: (change: Partial<OfflineState>) => void;
}

/**
 * The delay between the first frame and the first check of the service worker's registration, so that the
 * page's own downloads go first.
 */
const FIRST_CHECK_DELAY_MS = 1500;
const CHECK_EVERY_MS = 3_600_000;

export const metaContent = (name: string): string | undefined =>
  document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content;

/**
 * Enables offline use, and calls `report` with each change of its status. Nothing is downloaded before
 * `started` resolves. `site` is the relative path from this page to the site's folder.
 */
export async function enableOfflineUse(
  started: Promise<void>,
  report: SiteCopy['report'],
  site = '.',
): Promise<void> {
  const version = metaContent(VERSION_META);
  if (!version || self !== top || !('serviceWorker' in navigator && 'locks' in navigator)) return;
  const copy = { scope: new URL(site, location.href).href, version, report };
  lockVersion(copy.scope, version).catch(() => null);
  navigator.serviceWorker.addEventListener('controllerchange', () => void reportUpdate(copy));
  if (await isVersionCached(copy.scope, version)) report({ status: 'ready' });
  await started;
  let lastCheck = Promise.resolve();
  const checkNext = (): void => {
    lastCheck = lastCheck.then(() => syncRegistration(copy)).catch(() => report({ status: 'failed' }));
  };
  setTimeout(checkNext, FIRST_CHECK_DELAY_MS);
  setInterval(checkNext, CHECK_EVERY_MS);
  addEventListener('online', checkNext);
  document.addEventListener('visibilitychange', () => document.hidden || checkNext());
}

const isOwnWorker = (worker: ServiceWorker | null, { scope }: SiteCopy): worker is ServiceWorker =>
  worker?.scriptURL === scope + SERVICE_WORKER;

/** Registers, updates or removes the service worker to match the host, and reports the status. */
async function syncRegistration(copy: SiteCopy): Promise<void> {
  const { scope, version, report } = copy;
  const nearest = await navigator.serviceWorker.getRegistration(scope);
  let registration = nearest?.scope === scope ? nearest : undefined;
  const worker = registration?.installing ?? registration?.waiting ?? registration?.active;
  if (worker && !isOwnWorker(worker, copy)) return report({ status: null }); // a scope has room for one worker
  const hosted = navigator.onLine ? await isWorkerHosted(scope) : null;
  if (hosted === false && registration) await uninstall(registration);
  if (hosted === false || (!hosted && !registration)) return report({ status: null });
  if (hosted) {
    if (!(await isVersionCached(scope, version))) report({ status: 'saving' });
    if (registration) await registration.update().catch(() => null);
    else registration = await navigator.serviceWorker.register(scope + SERVICE_WORKER);
    await waitForActivation(registration.installing ?? registration.waiting);
  }
  if (registration?.active) await exchangeVersions(registration.active, version);
  report({ status: (await isVersionCached(scope, version)) ? 'ready' : 'failed' });
}

/** Resolves when a service worker has become active, or has failed. */
const waitForActivation = (worker: ServiceWorker | null): Promise<void> =>
  new Promise((resolve) => {
    const resolveIfDone = (): void => {
      if (!worker || worker.state === 'activated' || worker.state === 'redundant') resolve();
    };
    worker?.addEventListener('statechange', resolveIfDone);
    resolveIfDone();
  });

/**
 * Sends the tab's version to a service worker. Resolves with the worker's version, or with null if another
 * worker replaces it first.
 */
const exchangeVersions = (worker: ServiceWorker, version: string): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => resolve(data);
    worker.addEventListener('statechange', () => worker.state === 'redundant' && resolve(null));
    worker.postMessage(version, [port2]);
  });

/**
 * Reports whether the service worker that has just taken over has another version than the tab. Only a new
 * worker can be newer: the previous one may be older, since pages come from the network.
 */
async function reportUpdate(copy: SiteCopy): Promise<void> {
  const { controller } = navigator.serviceWorker;
  const latest = isOwnWorker(controller, copy) ? await exchangeVersions(controller, copy.version) : null;
  if (latest !== null) copy.report({ hasUpdate: latest !== copy.version });
}
