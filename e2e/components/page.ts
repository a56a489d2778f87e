// Opens the site's pages in happy-dom, each with fresh stores. There is no Worker, so the engine runs in this thread.
import { waitFor } from '@testing-library/dom';
import { createRoot } from 'react-dom/client';
import type { Root } from 'react-dom/client';
import { expect, vi } from 'vitest';
import { FRAME_MS, pass, settle } from './clock.ts';

vi.mock('react-dom/client', { spy: true }); // a page keeps its root to itself

const SITE = 'http://localhost:3000/';

const entries: Readonly<Record<string, () => Promise<unknown>>> = {
  '/': () => import('../../src/web/app/main.tsx'),
  '/embed.html': () => import('../../src/figures/page/embed/main.tsx'),
  '/editor/': () => import('../../src/figures/page/editor/main.ts'),
};

let openedPage: AbortController | null = null;

/** From now on, the listeners that are added to the window and the document go when `signal` aborts. */
function removeListenersAt(signal: AbortSignal): void {
  for (const target of [globalThis, document] as EventTarget[]) {
    const add = target.addEventListener.bind(target);
    const spy = vi.spyOn(target, 'addEventListener').mockImplementation((...args) => {
      add(...args);
      signal.addEventListener('abort', () => target.removeEventListener(...args));
    });
    signal.addEventListener('abort', () => spy.mockRestore());
  }
}

async function closePage(): Promise<void> {
  if (!openedPage) return;
  await settle();
  dispatchEvent(new Event('pagehide'));
  for (const { value } of vi.mocked(createRoot).mock.results) (value as Root).unmount();
  vi.mocked(createRoot).mockClear();
  await settle();
  openedPage.abort();
  openedPage = null;
  vi.clearAllTimers();
  document.head.replaceChildren();
  document.body.replaceChildren();
  for (const name of document.documentElement.getAttributeNames())
    document.documentElement.removeAttribute(name);
}

/** Closes the page and forgets what it has stored, so that the next one is another person's. */
export async function closeBrowser(): Promise<void> {
  await closePage();
  localStorage.clear();
  sessionStorage.clear();
}

async function load(type: NavigationTimingType): Promise<void> {
  const entry = entries[location.pathname];
  if (!entry) throw new Error(`${location.pathname} needs a browser`);
  openedPage = new AbortController();
  removeListenersAt(openedPage.signal);
  document.body.innerHTML = '<div id="root"></div>';
  performance.getEntriesByType = () => [{ type } as PerformanceNavigationTiming];
  vi.resetModules();
  await entry();
  await pass(2 * FRAME_MS);
}

/** Goes to an address of the site, such as `?lang=ko` or `embed.html`. It need not show a run. */
export async function visit(address = ''): Promise<void> {
  await closePage();
  history.pushState(null, '', new URL(address, SITE));
  await load('navigate');
}

const firstFrame = () =>
  waitFor(() => expect(document.querySelector('[data-node][data-role]')).not.toBeNull());

/** Goes to an address, and waits until the stage shows its run. */
export async function openPage(address = ''): Promise<void> {
  await visit(address);
  await firstFrame();
}

/** Loads the page again. Its address, its history entry and what it has stored stay. */
export async function reload(): Promise<void> {
  await closePage();
  await load('reload');
}
