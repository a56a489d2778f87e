// Starts the engine for a page: in a worker, else on the page itself. `?worker=off` in the address skips the worker, for browsers
// in which one starts and then misbehaves.
import { connectWorker } from './remote';
import type { Remote } from './remote';
import EngineWorker from './worker?worker';

export async function startEngine(): Promise<Remote> {
  const isOff = new URLSearchParams(location.search).get('worker') === 'off';
  const worker = isOff ? null : await connectWorker(() => new EngineWorker());
  return worker ?? (await import('./onPage')).createOnPage();
}
