// Manages the saved versions of one copy of the site. Each has a cache, and a Web Lock of the same name that
// its open tabs hold.
// Boundary: used by the page and by the service worker. A copy is identified by its scope, and touches no
// other caches.
import { NO_SERVICE_WORKER, SERVICE_WORKER } from '../../runs/urls/siteFiles.ts';
import type { FileGroup } from '../../runs/urls/siteFiles.ts';
import { savesData } from './idle.ts';

/**
 * Returns the name of a version's cache. A URL has no spaces, so one copy's prefix never matches that of a
 * copy in a subfolder.
 */
export const cacheName = (scope: string, version: string): string => `hashslot ${scope} ${version}`;

export const cacheNames = async (scope: string): Promise<readonly string[]> =>
  (await caches.keys()).filter((name) => name.startsWith(cacheName(scope, '')));

/**
 * An empty entry in a version's cache. It records that a group of files is complete, or that the person has
 * asked for offline use.
 */
type Marker = FileGroup | 'requested';

const markerUrl = (scope: string, marker: Marker): string => `${scope}hashslot-marker/${marker}`;

export const hasMarker = async (scope: string, name: string, marker: Marker): Promise<boolean> =>
  (await caches.match(markerUrl(scope, marker), { cacheName: name })) !== undefined;

export async function setMarker(scope: string, version: string, marker: Marker): Promise<void> {
  const cache = await caches.open(cacheName(scope, version));
  await cache.put(markerUrl(scope, marker), new Response());
}

/** Returns those of the groups that are not completely cached for a version. */
export async function missingGroups(
  scope: string,
  version: string,
  groups: readonly FileGroup[],
): Promise<readonly FileGroup[]> {
  const saved = await Promise.all(groups.map((group) => hasMarker(scope, cacheName(scope, version), group)));
  return groups.filter((_, index) => !saved[index]);
}

/** Whether the person has asked for offline use, in any version. */
export async function wasRequested(scope: string): Promise<boolean> {
  for (const name of await cacheNames(scope)) if (await hasMarker(scope, name, 'requested')) return true;
  return false;
}

/** Whether files may be downloaded for offline use. Under Save-Data, the person has to ask first. */
export async function mayDownload(scope: string): Promise<boolean> {
  return !savesData() || wasRequested(scope);
}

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
