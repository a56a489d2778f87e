// Starts the engine for a page: in a worker, else on the page itself. `?worker=off` in the address skips the worker, for browsers
// in which one starts and then misbehaves.
import { connectWorker } from './remote';
import type { Remote } from './remote';
import EngineWorker from '../worker?worker';

interface EarlyWorker {
  readonly worker: Worker;
  readonly events: readonly Event[];
  readonly listening: AbortController;
}

/** The first call takes the worker that the page's head has started (web/firstScreen/boot.ts), and what it has said meanwhile. */
function connect(): Promise<Remote | null> {
  const page = globalThis as { earlyWorker?: EarlyWorker };
  const early = page.earlyWorker;
  page.earlyWorker = undefined; // the property tells the head not to start one now
  early?.listening.abort();
  return connectWorker(() => early?.worker ?? new EngineWorker(), early?.events);
}

export async function startEngine(): Promise<Remote> {
  const isOff = new URLSearchParams(location.search).get('worker') === 'off';
  return (isOff ? null : await connect()) ?? (await import('./onPage')).createOnPage();
}
