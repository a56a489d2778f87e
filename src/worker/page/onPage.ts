// The same host on the page itself, for browsers in which no worker can start. Its ticks are short, so the page stays usable.
import { create } from '../../engine';
import type { FromWorker } from '../protocol';
import { createHost } from '../host';
import type { Remote } from './remote';

/** A program that draws nothing meanwhile may have longer ticks. */
export function createOnPage(sliceMs = 10): Remote {
  let listener: (message: FromWorker) => void = () => {};
  // Messages arrive as they would from a worker: later, never inside the call that caused them.
  const post = (message: FromWorker): void => queueMicrotask(() => listener(message));
  const host = createHost({
    create,
    post,
    wall: { now: () => performance.now(), sliceMs, share: 0 },
  });
  return {
    place: 'page',
    send: (message) => host.receive(message),
    listen(next) {
      listener = next;
    },
    close() {
      listener = () => {};
    },
  };
}
