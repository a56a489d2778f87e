// The page's side of offline use: registers the service worker, checks for updates, and reports the status.
// Boundary: only the playground and the editor of a whole site do this, and never in an iframe. It never
// reloads the page.
import { SERVICE_WORKER, VERSION_META } from '../../runs/urls/siteFiles.ts';
import type { FileGroup } from '../../runs/urls/siteFiles.ts';
import { neededGroups, usedGroups, watchUsage } from './usage.ts';
import { whenIdle } from './idle.ts';
import { isWorkerHosted, lockVersion, mayDownload, missingGroups, setMarker, uninstall } from './versions.ts';

export interface OfflineState {
  /**
   * The state of caching what this tab needs, in its version and its language, or null if offline use is
   * unavailable. `deferred` means that the browser saves data, and the person has not asked yet.
   */
  readonly status: 'deferred' | 'saving' | 'ready' | 'failed' | null;
  /** Whether a newer version of the site has been cached. */
  readonly hasUpdate: boolean;
}

/** What a tab sends to the service worker. */
export interface TabMessage {
  readonly version: string;
  /** The groups of files to save. */
  readonly groups: readonly FileGroup[];
}

/** The installation of the site that this tab belongs to. */
interface SiteCopy {
  readonly scope: string;
  readonly version: string;
  readonly report: (change: Partial<OfflineState>) => void;
}

const CHECK_EVERY_MS = 3_600_000;

export const metaContent = (name: string): string | undefined =>
  document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content;

let onRequest = (): void => {};

/** Saves the site although the browser saves data, and keeps it up to date from then on. */
export const requestOfflineUse = (): void => onRequest();

/**
 * Enables offline use, and calls `report` with each change of its status. Nothing is downloaded before
 * `started` resolves and the page is idle. `site` is the relative path from this page to the site's folder.
 */
export async function enableOfflineUse(
  started: Promise<void>,
  report: SiteCopy['report'],
  site = '.',
): Promise<void> {
  const version = metaContent(VERSION_META);
  if (!version || self !== top || !('serviceWorker' in navigator && 'locks' in navigator)) return;
  const scope = new URL(site, location.href).href;
  let status: OfflineState['status'] = null;
  const copy: SiteCopy = {
    scope,
    version,
    report(change) {
      if (change.status !== undefined) status = change.status;
      report(change);
    },
  };
  lockVersion(scope, version).catch(() => null);
  navigator.serviceWorker.addEventListener('controllerchange', () => void reportUpdate(copy));
  let lastCheck = started;
  const checkNext = (): void => {
    lastCheck = lastCheck.then(() => syncRegistration(copy)).catch(() => copy.report({ status: 'failed' }));
  };
  const followUsage = async (): Promise<void> => {
    if (await hasNeededGroups(copy)) copy.report({ status: 'ready' });
    else if (status === 'ready') copy.report({ status: await statusBeforeSaving(scope) });
    await started.then(whenIdle).then(checkNext);
  };
  watchUsage(() => void followUsage().catch(() => null));
  onRequest = () => {
    copy.report({ status: 'saving' });
    setMarker(scope, version, 'requested').then(checkNext, () => copy.report({ status: 'failed' }));
  };
  setInterval(checkNext, CHECK_EVERY_MS);
  addEventListener('online', checkNext);
  document.addEventListener('visibilitychange', () => document.hidden || void whenIdle().then(checkNext));
  await followUsage();
}

async function hasNeededGroups({ scope, version }: SiteCopy): Promise<boolean> {
  const needed = neededGroups();
  return needed !== null && (await missingGroups(scope, version, needed)).length === 0;
}

/** Returns the status of a tab that needs files which are not saved yet. */
async function statusBeforeSaving(scope: string): Promise<OfflineState['status']> {
  if (!navigator.onLine) return 'failed';
  return (await mayDownload(scope)) ? 'saving' : 'deferred';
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
  const isAllowed = await mayDownload(scope);
  if (hosted && isAllowed) {
    if (!(await hasNeededGroups(copy))) report({ status: 'saving' });
    if (registration) await registration.update().catch(() => null);
    else registration = await navigator.serviceWorker.register(scope + SERVICE_WORKER);
    await waitForActivation(registration.installing ?? registration.waiting);
  }
  const groups = usedGroups();
  if (registration?.active) await exchangeVersions(registration.active, { version, groups });
  if (await hasNeededGroups(copy)) report({ status: 'ready' });
  // If the tab has used another group meanwhile, the next check saves it.
  else if (groups.length === usedGroups().length)
    report({ status: hosted && !isAllowed ? 'deferred' : 'failed' });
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
 * Sends the tab's version and groups to a service worker. Resolves with the worker's version once it has tried
 * to save them, or with null if another worker replaces it first.
 */
const exchangeVersions = (worker: ServiceWorker, message: TabMessage): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => resolve(data);
    worker.addEventListener('statechange', () => worker.state === 'redundant' && resolve(null));
    worker.postMessage(message, [port2]);
  });

/**
 * Reports whether the service worker that has just taken over has another version than the tab. Only a new
 * worker can be newer: the previous one may be older, since pages come from the network.
 */
async function reportUpdate(copy: SiteCopy): Promise<void> {
  const { controller } = navigator.serviceWorker;
  if (!isOwnWorker(controller, copy)) return;
  const latest = await exchangeVersions(controller, { version: copy.version, groups: usedGroups() });
  if (latest !== null) copy.report({ hasUpdate: latest !== copy.version });
}
