// The saved versions of one copy of the site: a cache for each, and a Web Lock of the same name that its tabs hold.
// Boundary: used by the page and by the service worker. A copy is known by its scope, and touches no cache of another name.
import { NO_SERVICE_WORKER, SERVICE_WORKER } from '../../runs/share/siteFiles';

/** A URL has no space, so the prefix of a copy never begins that of a copy in a subfolder. */
export const cacheName = (scope: string, version: string): string => `hashslot ${scope} ${version}`;

export const cacheNames = async (scope: string): Promise<readonly string[]> =>
  (await caches.keys()).filter((name) => name.startsWith(cacheName(scope, '')));

/** index.html is saved last. */
export const isSaved = async (scope: string, version: string): Promise<boolean> =>
  (await caches.match(`${scope}index.html`, { cacheName: cacheName(scope, version) })) !== undefined;

/** Keeps a version from being deleted until the tab is gone. */
export const hold = (scope: string, version: string): Promise<never> =>
  navigator.locks.request(cacheName(scope, version), { mode: 'shared' }, () => new Promise<never>(() => {}));

/** Deletes each other version that no tab holds. */
export async function deleteUnused(scope: string, version: string): Promise<void> {
  for (const name of await cacheNames(scope))
    if (name !== cacheName(scope, version))
      await navigator.locks.request(name, { ifAvailable: true }, (lock) => lock && caches.delete(name));
}

export async function uninstall(registration: ServiceWorkerRegistration): Promise<void> {
  await registration.unregister();
  for (const name of await cacheNames(registration.scope)) await caches.delete(name);
}

/** Whether the host has the service worker's script. Null if it does not say: no network, an error, or a login. */
export async function isHosted(scope: string): Promise<boolean | null> {
  const asking = fetch(scope + SERVICE_WORKER, { method: 'HEAD', cache: 'no-store', redirect: 'manual' });
  const response = await asking.catch(() => null);
  if (!response) return null;
  if ([404, 410].includes(response.status) || response.headers.has(NO_SERVICE_WORKER)) return false;
  return response.ok && /script/.test(response.headers.get('content-type') ?? '') ? true : null;
}
