// How a page can tell that its worker has ended, whoever ended it: no event says so. The worker holds a lock, which the browser frees
// when the worker is gone. However busy a worker is, it keeps its lock. As long as it has none, it sends a sign of life whenever it
// has time, and a long silence is all that the page can know. That is so where the browser has no locks for the page.
import type { FromWorker } from '../protocol';
import type { Remote } from './remote';

const SIGN_EVERY_MS = 5000;
const SILENT_AFTER_S = 60;

/** The worker's side. */
export function showLife(post: (message: FromWorker) => void): void {
  const lock = `hashslot.engine.${Math.random()}`;
  const signs = setInterval(() => post({ type: 'ready' }), SIGN_EVERY_MS);
  const hold = (): Promise<never> => {
    clearInterval(signs);
    post({ type: 'ready', lock });
    return new Promise(() => {}); // until the worker ends
  };
  const ask = async (): Promise<void> => navigator.locks.request(lock, hold);
  ask().catch(() => {}); // the signs go on
}

interface Hearing {
  /** The worker is gone. */
  onEnd(): void;
  /** The worker has said nothing for a minute, or has spoken again. It may be gone or busy. */
  onSilence(isSilent: boolean): void;
}

/** The page's side. Returns a function that stops watching. */
export function watchLife(remote: Remote, { onEnd, onSilence }: Hearing): () => void {
  let isWatched = true;
  const stopCounting = watchSilence(remote, onSilence);
  const whenFree = async (): Promise<void> => {
    const lock = await remote.lock;
    if (lock === undefined) return;
    stopCounting();
    await navigator.locks.request(lock, () => isWatched && onEnd());
  };
  void whenFree();
  return () => {
    stopCounting();
    isWatched = false;
  };
}

/** Counts seconds that the page was awake and seen: a timer sleeps when the tab or the machine does. */
function watchSilence(remote: Remote, onSilence: Hearing['onSilence']): () => void {
  let seconds = 0;
  const timer = setInterval(() => {
    if (!document.hidden && ++seconds === SILENT_AFTER_S) onSilence(true);
  }, 1000);
  remote.listen(() => {
    if (seconds >= SILENT_AFTER_S) onSilence(false);
    seconds = 0;
  });
  return () => clearInterval(timer);
}
