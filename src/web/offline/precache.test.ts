import { createHash } from 'node:crypto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { FileGroup } from '../../runs/urls/siteFiles.ts';
import { groupsToInstall, precache } from './precache.ts';
import type { PrecacheManifest } from './precache.ts';
import { cacheName, missingGroups, setMarker } from './versions.ts';

const SCOPE = 'https://your.site/';
const ALL: readonly FileGroup[] = ['common', 'mainThreadEngine', 'en', 'ko'];

const picture = (path: string) => ({ path, sha256: createHash('sha256').update(path).digest('base64') });
const release = (version: string): PrecacheManifest => ({
  version,
  groups: {
    common: { assets: [`page-${version}.js`], optional: [] },
    mainThreadEngine: { assets: [`engine-${version}.js`], optional: [] },
    en: { assets: [], optional: [picture('en.svg')] },
    ko: { assets: [`ko-${version}.js`], optional: [picture('ko.svg')] },
  },
});

const stored = new Map<string, Map<string, Response>>();
const httpCache = new Map<string, Response>();
const host = { version: 'v1', downloads: [] as string[] };
const connection = { saveData: false };

async function openCache(name: string) {
  const entries = stored.get(name) ?? new Map<string, Response>();
  stored.set(name, entries);
  return {
    match: async (url: string) => entries.get(url)?.clone(),
    put: async (url: string, response: Response) => void entries.set(url, response),
  };
}

beforeEach(() => {
  stored.clear();
  httpCache.clear();
  Object.assign(host, { version: 'v1', downloads: [] });
  connection.saveData = false;
  vi.stubGlobal('navigator', { connection });
  vi.stubGlobal('caches', {
    open: openCache,
    keys: async () => [...stored.keys()],
    match: async (url: string, options: { cacheName: string }) =>
      stored.get(options.cacheName)?.get(url)?.clone(),
  });
  vi.stubGlobal('fetch', async (url: string, { cache }: RequestInit) => {
    const path = url.slice(SCOPE.length);
    const cached = cache === 'force-cache' && httpCache.get(path);
    if (cached) return cached.clone();
    if (path === 'index.html') return new Response(host.version);
    host.downloads.push(path);
    return new Response(path);
  });
});
afterEach(() => void vi.unstubAllGlobals());

const save = (version: string, ...groups: FileGroup[]) => precache(SCOPE, release(version), groups, []);

async function install(version: string): Promise<void> {
  host.version = version;
  await save(version, ...(await groupsToInstall(SCOPE, release(version))));
}

test('an update saves the groups that were used, and reuses unchanged pictures', async () => {
  await install('v1');
  await save('v1', 'common', 'ko');
  await install('v2');
  expect(host.downloads).toEqual(['page-v1.js', 'ko-v1.js', 'ko.svg', 'page-v2.js', 'ko-v2.js']);
  expect(await missingGroups(SCOPE, 'v2', ALL)).toEqual(['mainThreadEngine', 'en']);
  expect(stored.get(cacheName(SCOPE, 'v2'))?.has(`${SCOPE}ko.svg`)).toBe(true);
});

test('an update loses nothing of a release that saved every file', async () => {
  await (await openCache(cacheName(SCOPE, 'v0'))).put(`${SCOPE}index.html`, new Response('v0'));
  await install('v1');
  expect(await missingGroups(SCOPE, 'v1', ALL)).toEqual([]);
});

test('a language does not count as saved if the host has moved on', async () => {
  await install('v1');
  host.version = 'v2';
  await expect(save('v1', 'en')).rejects.toThrow('another version');
  expect(await missingGroups(SCOPE, 'v1', ['en'])).toEqual(['en']);
});

test('the HTTP cache is used, unless it has an error or an outdated picture', async () => {
  httpCache.set('page-v1.js', new Response('page'));
  httpCache.set('en.svg', new Response('en.svg'));
  httpCache.set('ko-v1.js', new Response(null, { status: 404 }));
  httpCache.set('ko.svg', new Response('outdated'));
  await save('v1', 'common', 'en', 'ko');
  expect(host.downloads).toEqual(['ko-v1.js', 'ko.svg']);
});

test('under Save-Data even an update waits until the person asks, and later ones do not', async () => {
  await install('v1');
  connection.saveData = true;
  await expect(install('v2')).rejects.toThrow('saves data');
  expect(host.downloads).toEqual(['page-v1.js']);
  await setMarker(SCOPE, 'v1', 'requested');
  await install('v2');
  stored.delete(cacheName(SCOPE, 'v1'));
  await install('v3');
  expect(host.downloads).toEqual(['page-v1.js', 'page-v2.js', 'page-v3.js']);
});
