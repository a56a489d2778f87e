// The worker's entry: messages in, frames out. The engine lives here, off the page's thread.
import { create, promises } from '../engine';
import { showLife } from './page/life';
import { createHost } from './host';
import type { FromWorker, ToWorker } from './protocol';

/** The part of a worker's global scope that is used here; the compiler's DOM library knows only the page's. */
interface WorkerScope {
  postMessage(message: FromWorker, transfer?: Transferable[]): void;
  addEventListener(type: 'message', listener: (event: MessageEvent<ToWorker>) => void): void;
}

const scope = globalThis as unknown as WorkerScope;
// A worker's messages go to the page that made it, so there is no target origin, which the lint rule asks for.
const post = (message: FromWorker, transfer: Transferable[] = []): void =>
  scope.postMessage(message, transfer);
const checkers = import.meta.env.DEV ? promises : null;
const host = createHost({
  post,
  create: (config, seed, options) => create(config, seed, { ...options, checkers }),
  wall: { now: () => performance.now(), sliceMs: 28, share: 0.9 }, // the page goes on drawing meanwhile
});

scope.addEventListener('message', (event) => host.receive(event.data));
post({ type: 'ready' });
showLife(post);
