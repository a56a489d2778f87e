// Starts the engine's worker from the page's head, while the main thread is still idle. A worker that is
// created later cannot start until the page's script has run.
// Boundary: the build inlines the source of this function, so it uses only its arguments and globals.

/** The worker that a script in the page's `<head>` has started. It is stored as `window.earlyWorker`. */
export interface EarlyWorker {
  readonly worker: Worker;
  /** The worker's events so far. */
  readonly events: readonly Event[];
  /** Stops collecting `events`. */
  readonly listening: AbortController;
  /** Lets the worker download the engine. A second call does nothing. */
  loadEngine(): void;
}

/**
 * Starts the worker at `workerUrl`. The worker downloads the engine only once `pageScript` has arrived, so
 * that the two downloads do not compete. A slow device can then run `pageScript` while the engine downloads.
 */
export function startEarlyWorker(workerUrl: string, pageScript: string): void {
  const worker = new Worker(workerUrl, { type: 'module', name: 'waiting' });
  const events: Event[] = [];
  const listening = new AbortController();
  const keep = (event: Event): void => {
    event.preventDefault(); // the page handles an error
    events.push(event);
  };
  for (const type of ['message', 'error']) worker.addEventListener(type, keep, listening);
  let isLoading = false;
  function loadEngine(): void {
    if (!isLoading) worker.postMessage('load', []);
    isLoading = true;
  }
  Object.assign(window, { earlyWorker: { worker, events, listening, loadEngine } satisfies EarlyWorker });
  new PerformanceObserver((list) => {
    if (list.getEntries().some(({ name }) => name.endsWith(pageScript))) loadEngine();
  }).observe({ type: 'resource', buffered: true });
}
