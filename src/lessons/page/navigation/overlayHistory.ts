// Lets the browser's Back button close a step's playground. It has no URL of
// its own, so without an extra history entry Back would leave the step or the site.
import { writeHistory } from '../../../web/store/browserHistory.ts';

let listening = new AbortController();

/** Pushes a history entry with the same URL, and calls `onBack` when the user goes back from it. */
export function pushOverlayHistory(onBack: () => void): void {
  const { href } = location;
  listening.abort();
  listening = new AbortController();
  if (!history.state?.isDetour && !writeHistory('pushState', { ...history.state, isDetour: true })) return;
  addEventListener('popstate', () => location.href === href && !history.state?.isDetour && onBack(), {
    once: true,
    signal: listening.signal,
  });
}
