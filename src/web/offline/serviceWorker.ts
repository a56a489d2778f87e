// The service worker, built as hashslot-sw.js. Assets are served cache first, and pages network first. A new
// version takes over at once, since the caches of older tabs stay.
// Boundary: it answers only for Hashslot's files. Workbox's precaching is not used: it deletes the old
// version under open tabs, and saves whatever a host has at a listed URL.
import { fetchWithFallback } from './fetchWithFallback';
import { isAsset, precache, findCachedAsset } from './precache';
import type { PrecacheManifest } from './precache';
import { cacheName, deleteUnusedCaches, isWorkerHosted, uninstall } from './versions';

// These types are declared by hand, since TypeScript cannot have those of a page and a service worker in one
// program.
interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void;
}
interface ServiceWorkerEvents {
  install: ExtendableEvent;
  activate: ExtendableEvent;
  message: ExtendableEvent & MessageEvent<unknown>;
  fetch: ExtendableEvent & { readonly request: Request; respondWith(response: Promise<Response>): void };
}
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void> };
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
const unhashedPaths = new Set(['index.html', ...build.optional.map(({ path }) => path)]);

self.addEventListener('install', (event) =>
  event.waitUntil(precache(scope, build).then(() => self.skipWaiting())),
);

self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));

// A tab sends its version, and gets this worker's version in reply.
self.addEventListener('message', (event) => {
  const reply = (): void => event.ports[0]?.postMessage(build.version);
  event.waitUntil(maintainCaches(event.data === build.version).finally(reply));
});

/** Repairs this version's cache if the tab uses it, and deletes the caches that no tab needs. */
async function maintainCaches(isSameVersion: boolean): Promise<void> {
  if (isSameVersion) {
    await precache(scope, build); // another script of the origin may have deleted the cache
    await self.clients.claim(); // a hard reload bypasses the worker
  }
  if (!registration.installing && !registration.waiting) await deleteUnusedCaches(scope, build.version);
}

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
  const path = request.url.slice(scope.length).replace(/[?#].*$/, '');
  const file = path.replace(/(^|\/)$/, '$1index.html');
  if (isAsset(path)) event.respondWith(findCachedAsset(scope, path).then((saved) => saved ?? fetch(request)));
  else if (unhashedPaths.has(file)) event.respondWith(networkFirst(request, file));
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
