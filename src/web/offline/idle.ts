// When files may be downloaded that nobody is waiting for.

/** The least wait before a download, so that the page's own downloads go first. */
const MIN_IDLE_WAIT_MS = 1500;
/** How much longer to wait for idle time, which a slow device that plays a run may never have. */
const MAX_IDLE_WAIT_MS = 10_000;

/**
 * Resolves when the page is idle. WebKit lacks `requestIdleCallback`, so there it resolves after a fixed
 * delay.
 */
export async function whenIdle(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, MIN_IDLE_WAIT_MS));
  if ('requestIdleCallback' in globalThis)
    await new Promise((resolve) => requestIdleCallback(resolve, { timeout: MAX_IDLE_WAIT_MS }));
}

/** Whether the browser asks sites to save data. */
export const savesData = (): boolean =>
  (navigator as { readonly connection?: { readonly saveData?: boolean } }).connection?.saveData === true;
