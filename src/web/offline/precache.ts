// Precaches one version of the site. A version counts as saved only when the page and all its assets have
// arrived.
// Boundary: runs in the service worker. scripts/vite/offline.ts writes the list of files.
import { ASSET_MARK } from '../../runs/share/siteFiles';
import { cacheName, cacheNames, isVersionCached } from './versions';

/**
 * A file without a hash in its name, and how to verify its content. Hosts inject scripts into pages, so a
 * page is recognized by a piece of its text.
 */
export type UnhashedFile = { readonly path: string } & (
  | { readonly text: string }
  | { readonly sha256: string }
);

export interface PrecacheManifest {
  readonly version: string;
  readonly assets: readonly string[];
  /**
   * The optional files: the articles, the figure and the manifest. A file that the host lacks or has replaced
   * is skipped.
   */
  readonly optional: readonly UnhashedFile[];
}

const MAX_PARALLEL_DOWNLOADS = 4; // leaves two of a browser's six connections to the page

const assetPattern = new RegExp(`^assets/[^/]+\\.${ASSET_MARK}\\.\\w+$`);
export const isAsset = (path: string): boolean => assetPattern.test(path);

/**
 * Returns an asset from the cache of any version, if there is one. Its name has its hash, so all copies are
 * equal.
 */
export async function findCachedAsset(scope: string, path: string): Promise<Response | undefined> {
  for (const name of await cacheNames(scope)) {
    const response = await caches.match(scope + path, { cacheName: name });
    if (response) return response;
  }
  return undefined;
}

/**
 * Downloads a version's files into its cache. Rejects if a required file is missing. The next call resumes
 * where this one stopped.
 */
export async function precache(
  scope: string,
  { version, assets, optional }: PrecacheManifest,
): Promise<void> {
  if (await isVersionCached(scope, version)) return;
  const page = await downloadVerified(scope, { path: 'index.html', text: version });
  if (!page) throw new Error('index.html is of another version');
  // The cache is opened only now, since a worker that is being removed would leave an empty one behind.
  const cache = await caches.open(cacheName(scope, version));
  await forEachConcurrently(assets, async (path) => {
    const response = (await findCachedAsset(scope, path)) ?? (await fetch(scope + path));
    if (!response.ok || response.headers.get('content-type')?.includes('html'))
      throw new Error(`${path} is missing`);
    await cache.put(scope + path, toCacheableResponse(response, await response.arrayBuffer()));
  });
  await forEachConcurrently(optional, async (file) => {
    const response = (await cache.match(scope + file.path)) ? null : await downloadVerified(scope, file);
    if (response) await cache.put(scope + file.path, response);
  });
  await cache.put(`${scope}index.html`, page);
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
