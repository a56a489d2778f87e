// The service worker, built as hashslot-sw.js. Assets are served cache first, and pages network first. A new
// version takes over at once, since the caches of older tabs stay.
// Boundary: it answers only for Hashslot's files. Workbox's precaching is not used: it deletes the old
// version under open tabs, and saves whatever a host has at a listed URL.
import { isLanguage } from '../../runs/languages.ts';
import type { FileGroup } from '../../runs/urls/siteFiles.ts';
import { fetchWithFallback } from './fetchWithFallback.ts';
import { notSavedPage } from './notSavedPage.ts';
import { findCachedFile, groupNames, groupsToInstall, isAsset, precache } from './precache.ts';
import type { PrecacheManifest } from './precache.ts';
import type { TabMessage } from './register.ts';
import { cacheName, deleteUnusedCaches, isWorkerHosted, uninstall } from './versions.ts';

// These types are declared by hand, since TypeScript cannot have those of a page and a service worker in one
// program.
interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void;
}
interface ServiceWorkerEvents {
  install: ExtendableEvent;
  activate: ExtendableEvent;
  message: ExtendableEvent & MessageEvent<Partial<TabMessage>>;
  fetch: ExtendableEvent & { readonly request: Request; respondWith(response: Promise<Response>): void };
}
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    claim(): Promise<void>;
    matchAll(options: { includeUncontrolled: boolean }): Promise<readonly { readonly url: string }[]>;
  };
  skipWaiting(): Promise<void>;
  addEventListener<Type extends keyof ServiceWorkerEvents>(
    type: Type,
    listener: (event: ServiceWorkerEvents[Type]) => void,
  ): void;
};
declare const HASHSLOT_BUILD: PrecacheManifest;

const build = HASHSLOT_BUILD;
const { registration } = self;
const { scope } = registration;
const groupOfUnhashed = new Map<string, FileGroup>([
  ['index.html', 'common'],
  ...groupNames(build).flatMap((group) =>
    build.groups[group].optional.map(({ path }) => [path, group] as const),
  ),
]);

const tabUrls = async (): Promise<readonly string[]> =>
  (await self.clients.matchAll({ includeUncontrolled: true })).map(({ url }) => url);

let lastSaving: Promise<unknown> = Promise.resolve();

/** Saves groups of files. A call waits for the one before it, so that two tabs download nothing twice. */
function save(groups: readonly FileGroup[]): Promise<void> {
  const saving = lastSaving.then(tabUrls).then((urls) => precache(scope, build, groups, urls));
  lastSaving = saving.catch(() => null);
  return saving;
}

self.addEventListener('install', (event) =>
  event.waitUntil(
    groupsToInstall(scope, build)
      .then(save)
      .then(() => self.skipWaiting()),
  ),
);

self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));

// A tab sends its version and the groups that it has used, and gets this worker's version in reply.
self.addEventListener('message', (event) => {
  const reply = (): void => event.ports[0]?.postMessage(build.version);
  event.waitUntil(maintainCaches(event.data).finally(reply));
});

/**
 * Saves what the tab has used, and deletes the caches that no tab needs. A tab of another version may name
 * other groups, or none.
 */
async function maintainCaches({ version, groups = [] }: Partial<TabMessage>): Promise<void> {
  if (version === build.version) await self.clients.claim(); // a hard reload bypasses the worker
  await save(groups.filter((group) => group in build.groups));
  if (!registration.installing && !registration.waiting) await deleteUnusedCaches(scope, build.version);
}

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
  const path = request.url.slice(scope.length).replace(/[?#].*$/, '');
  const file = path.replace(/(^|\/)$/, '$1index.html');
  const group = groupOfUnhashed.get(file);
  if (isAsset(path)) event.respondWith(findCachedFile(scope, path).then((saved) => saved ?? fetch(request)));
  else if (group && isLanguage(group) && request.mode === 'navigate') {
    // Reading a written page is a use of its language.
    const page = networkFirst(request, file);
    event.respondWith(page.catch(() => notSavedPage(group)));
    event.waitUntil(page.then(() => save([group])).catch(() => null));
  } else if (group) event.respondWith(networkFirst(request, file));
  // If another site has replaced Hashslot, no page is left to unregister the worker, so it does that itself.
  if (file === 'index.html' && navigator.onLine) event.waitUntil(uninstallIfUnhosted());
});

async function uninstallIfUnhosted(): Promise<void> {
  if ((await isWorkerHosted(scope)) === false) await uninstall(registration);
}

async function networkFirst(request: Request, file: string): Promise<Response> {
  const saved = await caches.match(scope + file, { cacheName: cacheName(scope, build.version) });
  return saved ? fetchWithFallback(request, saved) : fetch(request);
}
