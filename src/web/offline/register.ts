// The page's side of offline use: registers the service worker, looks for updates, and tells how it stands.
// Boundary: only the playground and the editor of a whole site do this, as a tab of its own; it never reloads the page.
import { SERVICE_WORKER, VERSION_META } from '../../runs/share/siteFiles';
import { hold, isHosted, isSaved, uninstall } from './versions';

export interface Offline {
  /** Of this tab's version. Null where there is no offline use. */
  readonly status: 'saving' | 'ready' | 'failed' | null;
  /** A later version has been saved. */
  readonly hasUpdate: boolean;
}

interface Copy {
  readonly scope: string;
  readonly version: string;
  readonly tell: (change: Partial<Offline>) => void;
}

/** After the first frame, what the page loads by itself goes first. */
const DELAY_MS = 1500;
const CHECK_EVERY_MS = 3_600_000;

export const metaContent = (name: string): string | undefined =>
  document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content;

/** Downloads nothing before `started` has resolved. `site` is the way from this page to the site's folder. */
export async function keepOffline(started: Promise<void>, tell: Copy['tell'], site = '.'): Promise<void> {
  const version = metaContent(VERSION_META);
  if (!version || self !== top || !('serviceWorker' in navigator && 'locks' in navigator)) return;
  const copy = { scope: new URL(site, location.href).href, version, tell };
  hold(copy.scope, version).catch(() => null);
  navigator.serviceWorker.addEventListener('controllerchange', () => void offerUpdate(copy));
  if (await isSaved(copy.scope, version)) tell({ status: 'ready' });
  await started;
  let last = Promise.resolve();
  const checkNext = (): void => {
    last = last.then(() => check(copy)).catch(() => tell({ status: 'failed' }));
  };
  setTimeout(checkNext, DELAY_MS);
  setInterval(checkNext, CHECK_EVERY_MS);
  addEventListener('online', checkNext);
  document.addEventListener('visibilitychange', () => document.hidden || checkNext());
}

const isOurs = (worker: ServiceWorker | null, { scope }: Copy): worker is ServiceWorker =>
  worker?.scriptURL === scope + SERVICE_WORKER;

async function check(copy: Copy): Promise<void> {
  const { scope, version, tell } = copy;
  const nearest = await navigator.serviceWorker.getRegistration(scope);
  let registration = nearest?.scope === scope ? nearest : undefined;
  const present = registration?.installing ?? registration?.waiting ?? registration?.active;
  if (present && !isOurs(present, copy)) return tell({ status: null }); // a scope has room for one worker
  const hosted = navigator.onLine ? await isHosted(scope) : null;
  if (hosted === false && registration) await uninstall(registration);
  if (hosted === false || (!hosted && !registration)) return tell({ status: null });
  if (hosted) {
    if (!(await isSaved(scope, version))) tell({ status: 'saving' });
    if (registration) await registration.update().catch(() => null);
    else registration = await navigator.serviceWorker.register(scope + SERVICE_WORKER);
    await settled(registration.installing ?? registration.waiting);
  }
  if (registration?.active) await greet(registration.active, version);
  tell({ status: (await isSaved(scope, version)) ? 'ready' : 'failed' });
}

/** Resolves when the worker has taken over, or has failed. */
const settled = (worker: ServiceWorker | null): Promise<void> =>
  new Promise((resolve) => {
    const look = (): void => {
      if (!worker || worker.state === 'activated' || worker.state === 'redundant') resolve();
    };
    worker?.addEventListener('statechange', look);
    look();
  });

/** Resolves with the worker's version, or with null if another worker takes its place first. */
const greet = (worker: ServiceWorker, version: string): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => resolve(data);
    worker.addEventListener('statechange', () => worker.state === 'redundant' && resolve(null));
    worker.postMessage(version, [port2]);
  });

/** Only a worker that takes over can be later than the tab. The one before may be earlier, since pages come from the network. */
async function offerUpdate(copy: Copy): Promise<void> {
  const { controller } = navigator.serviceWorker;
  const latest = isOurs(controller, copy) ? await greet(controller, copy.version) : null;
  if (latest !== null) copy.tell({ hasUpdate: latest !== copy.version });
}
