// Lazy loading of code and texts, with retries. A failed load is retried at the next click and when the
// network is back; this is the one place that decides when.
// Boundary: web/ui/loading/lazyComponent.tsx shows the error.
import type { LazyModuleName, Problem } from '../state.ts';
import { useStore } from '../stores.ts';

const pendingRetries = new Set<() => void>();

function retryAll(): void {
  const attempts = [...pendingRetries];
  pendingRetries.clear();
  for (const attempt of attempts) attempt();
}

/** Calls `attempt` once, at the next click or when the browser comes back online. */
export function onNextRetry(attempt: () => void): void {
  pendingRetries.add(attempt);
  for (const eventType of ['click', 'online']) addEventListener(eventType, retryAll); // the same listener counts once
}

/**
 * Calls `load` until it succeeds, and resolves with its result; it never rejects. `onFailure` is called after
 * each failed attempt, and returns whether to retry.
 */
export const lazyImport = <T>(load: () => Promise<T>, onFailure: () => boolean = () => true): Promise<T> =>
  new Promise((resolve) => {
    const attempt = (): void => void load().then(resolve, () => onFailure() && onNextRetry(attempt));
    attempt();
  });

/**
 * Shows a "could not be loaded" banner until the next retry, for a module that has no place of its own for an
 * error. Returns true, which makes `lazyImport` retry.
 */
export function reportLoadFailure(piece?: LazyModuleName): true {
  const failure: Problem = { kind: 'missing', piece };
  useStore.setState(({ problem }) => ({ problem: problem ?? failure }));
  onNextRetry(() => useStore.setState(({ problem }) => ({ problem: problem === failure ? null : problem })));
  return true;
}

/** Returns an `onFailure` callback for `lazyImport` that shows the error banner for this module. */
export const loadFailureReporter = (piece: LazyModuleName) => (): true => reportLoadFailure(piece);

/**
 * Rejects unless the site answers. Call it before a reload, which would lose the page if the site cannot be
 * reached.
 */
export async function checkSite(): Promise<void> {
  const { ok } = await fetch(location.pathname, { method: 'HEAD', cache: 'no-store' });
  if (!ok) throw new Error('the site does not answer');
}
