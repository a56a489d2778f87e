// Manages the saved versions of one copy of the site. Each has a cache, and a Web Lock of the same name that
// its open tabs hold.
// Boundary: used by the page and by the service worker. A copy is identified by its scope, and touches no
// other caches.
import { NO_SERVICE_WORKER, SERVICE_WORKER } from '../../runs/share/siteFiles';

/**
 * Returns the name of a version's cache. A URL has no spaces, so one copy's prefix never matches that of a
 * copy in a subfolder.
 */
export const cacheName = (scope: string, version: string): string => `hashslot ${scope} ${version}`;

export const cacheNames = async (scope: string): Promise<readonly string[]> =>
  (await caches.keys()).filter((name) => name.startsWith(cacheName(scope, '')));

/** Whether a version is completely cached. That is so if index.html is there, since it is saved last. */
export const isVersionCached = async (scope: string, version: string): Promise<boolean> =>
  (await caches.match(`${scope}index.html`, { cacheName: cacheName(scope, version) })) !== undefined;

/** Takes the lock that keeps a version's cache from being deleted until this tab closes. */
export const lockVersion = (scope: string, version: string): Promise<never> =>
  navigator.locks.request(cacheName(scope, version), { mode: 'shared' }, () => new Promise<never>(() => {}));

/** Deletes the caches of all versions but this one, except those that an open tab has locked. */
export async function deleteUnusedCaches(scope: string, version: string): Promise<void> {
  for (const name of await cacheNames(scope))
    if (name !== cacheName(scope, version))
      await navigator.locks.request(name, { ifAvailable: true }, (lock) => lock && caches.delete(name));
}

export async function uninstall(registration: ServiceWorkerRegistration): Promise<void> {
  await registration.unregister();
  for (const name of await cacheNames(registration.scope)) await caches.delete(name);
}

/**
 * Whether the host still serves the service worker's script. Returns null if that is unknown: no network, an
 * error, or a login page.
 */
export async function isWorkerHosted(scope: string): Promise<boolean | null> {
  const request = fetch(scope + SERVICE_WORKER, { method: 'HEAD', cache: 'no-store', redirect: 'manual' });
  const response = await request.catch(() => null);
  if (!response) return null;
  if ([404, 410].includes(response.status) || response.headers.has(NO_SERVICE_WORKER)) return false;
  return response.ok && /script/.test(response.headers.get('content-type') ?? '') ? true : null;
}
