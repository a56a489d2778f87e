// Precaches the groups of files of one version of the site. A group counts as saved only when all its assets
// have arrived.
// Boundary: runs in the service worker. scripts/vite/offline.ts writes the list of files.
import { ASSET_MARK } from '../../runs/urls/siteFiles.ts';
import type { FileGroup } from '../../runs/urls/siteFiles.ts';
import {
  cacheName,
  cacheNames,
  hasMarker,
  mayDownload,
  missingGroups,
  setMarker,
  wasRequested,
} from './versions.ts';

/**
 * A file without a hash in its name, and how to verify its content. Hosts inject scripts into pages, so a
 * page is recognized by a piece of its text.
 */
export type UnhashedFile = { readonly path: string } & (
  | { readonly text: string }
  | { readonly sha256: string }
);

export interface GroupFiles {
  readonly assets: readonly string[];
  /**
   * The optional files: the articles, the figure and the manifest. A file that the host lacks or has replaced
   * is skipped.
   */
  readonly optional: readonly UnhashedFile[];
}

export interface PrecacheManifest {
  readonly version: string;
  readonly groups: Readonly<Record<FileGroup, GroupFiles>>;
}

const MAX_PARALLEL_DOWNLOADS = 4; // leaves two of a browser's six connections to the page

const assetPattern = new RegExp(`^assets/[^/]+\\.${ASSET_MARK}\\.\\w+$`);
export const isAsset = (path: string): boolean => assetPattern.test(path);

/** Returns a file from the cache of any version. An asset's name has its hash, so all its copies are equal. */
export async function findCachedFile(scope: string, path: string): Promise<Response | undefined> {
  for (const name of await cacheNames(scope)) {
    const response = await caches.match(scope + path, { cacheName: name });
    if (response) return response;
  }
  return undefined;
}

export const groupNames = ({ groups }: PrecacheManifest) => Object.keys(groups) as readonly FileGroup[];

/** Returns the groups that a new version saves before it takes over: `common`, and all that any version has. */
export async function groupsToInstall(scope: string, build: PrecacheManifest): Promise<readonly FileGroup[]> {
  const groups = new Set<FileGroup>(['common']);
  for (const name of await cacheNames(scope)) {
    // Releases from before the groups saved every file, and set no markers.
    const hasPage = await caches.match(`${scope}index.html`, { cacheName: name });
    const hasEverything = hasPage && !(await hasMarker(scope, name, 'common'));
    for (const group of groupNames(build))
      if (hasEverything || (await hasMarker(scope, name, group))) groups.add(group);
  }
  return [...groups];
}

/**
 * Downloads the missing ones of these groups into the version's cache. Rejects if a required file is missing,
 * and the next call resumes where this one stopped. `tabUrls` are the addresses of the site's open pages.
 */
export async function precache(
  scope: string,
  { version, groups }: PrecacheManifest,
  wanted: readonly FileGroup[],
  tabUrls: readonly string[],
): Promise<void> {
  const missing = await missingGroups(scope, version, wanted);
  if (missing.length === 0) return;
  if (!(await mayDownload(scope))) throw new Error('the browser saves data');
  // Optional files of another version would be skipped, and leave a gap in a group that counts as saved.
  const page = await revalidatePage(scope, version, tabUrls);
  if (!page) throw new Error('index.html is of another version');
  // The cache is opened only now, since a worker that is being removed would leave an empty one behind.
  const cache = await caches.open(cacheName(scope, version));
  if (await wasRequested(scope)) await setMarker(scope, version, 'requested');
  for (const group of missing) {
    await forEachConcurrently(groups[group].assets, async (path) =>
      cache.put(scope + path, await obtainAsset(scope, path)),
    );
    await forEachConcurrently(groups[group].optional, async (file) => {
      const response = (await cache.match(scope + file.path)) ? null : await obtainUnhashed(scope, file);
      if (response) await cache.put(scope + file.path, response);
    });
    if (group === 'common') await cache.put(`${scope}index.html`, page);
    await setMarker(scope, version, group);
  }
}

/**
 * Returns index.html if the host has this version of it. It asks under the address of an open tab if there is
 * one, so that the host can answer "not modified".
 */
function revalidatePage(
  scope: string,
  version: string,
  tabUrls: readonly string[],
): Promise<Response | null> {
  const tabPath = tabUrls
    .filter((url) => url.startsWith(scope))
    .map((url) => url.slice(scope.length))
    .find((path) => /^(?:index\.html)?(?:[?#]|$)/.test(path));
  return downloadVerified(scope, { path: tabPath ?? 'index.html', text: version });
}

/**
 * Returns an asset from a saved version, from the browser's HTTP cache however stale, or from the host. So
 * what the page has just fetched is not downloaded again.
 */
async function obtainAsset(scope: string, path: string): Promise<Response> {
  const saved = await findCachedFile(scope, path);
  if (saved) return saved;
  // The HTTP cache may hold an error from the middle of a deployment.
  for (const cache of ['force-cache', 'reload'] as const) {
    const response = await fetch(scope + path, { cache });
    if (response.ok && !response.headers.get('content-type')?.includes('html'))
      return toCacheableResponse(response, await response.arrayBuffer());
  }
  throw new Error(`${path} is missing`);
}

/** Returns an optional file, or null. A copy that the browser already has will do if its hash is right. */
async function obtainUnhashed(scope: string, file: UnhashedFile): Promise<Response | null> {
  if ('text' in file) return downloadVerified(scope, file);
  const saved = await findCachedFile(scope, file.path);
  return (
    (saved && (await verify(saved, file))) ??
    (await verify(await fetch(scope + file.path, { cache: 'force-cache' }), file)) ??
    downloadVerified(scope, file)
  );
}

/** Calls `work` for each item, with a limit on how many calls run at once. */
async function forEachConcurrently<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  const queue = items.values();
  const drainQueue = async (): Promise<void> => {
    for (const item of queue) await work(item);
  };
  await Promise.all(Array.from({ length: MAX_PARALLEL_DOWNLOADS }, drainQueue));
}

/**
 * Fetches and verifies a file. Returns null if the host has no such file, or another one under its name.
 * Throws on a server error.
 */
async function downloadVerified(scope: string, file: UnhashedFile): Promise<Response | null> {
  const response = await fetch(scope + file.path, { cache: 'no-cache' });
  if (response.status >= 500 || response.status === 429) throw new Error(`${file.path}: ${response.status}`);
  return verify(response, file);
}

/** Returns a copy of a response that can be cached, or null if its content is not that of the file. */
async function verify(response: Response, file: UnhashedFile): Promise<Response | null> {
  const body = await response.arrayBuffer();
  const isOurs =
    'text' in file
      ? new TextDecoder().decode(body).includes(file.text)
      : (await sha256(body)) === file.sha256;
  return response.ok && isOurs ? toCacheableResponse(response, body) : null;
}

const sha256 = async (body: ArrayBuffer): Promise<string> =>
  btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest('SHA-256', body))));

/**
 * Returns a copy of a response without its transfer headers and its redirect flag. A browser refuses to show
 * a cached page that came through a redirect.
 */
function toCacheableResponse(response: Response, body: ArrayBuffer): Response {
  const headers = new Headers(response.headers);
  for (const name of ['content-encoding', 'content-length', 'vary']) headers.delete(name);
  return new Response(body, { headers });
}
