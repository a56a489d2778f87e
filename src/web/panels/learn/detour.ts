// The list of lessons and a step's playground have no address of their own. They get an entry in the browser's history all the same,
// so that Back closes them, and does not leave the step or the site.
let listening = new AbortController();

export function beginDetour(onBack: () => void): void {
  const { href } = location;
  listening.abort();
  listening = new AbortController();
  try {
    if (!history.state?.isDetour) history.pushState({ ...history.state, isDetour: true }, '');
  } catch {
    return; // a sandbox may forbid it
  }
  addEventListener('popstate', () => location.href === href && !history.state?.isDetour && onBack(), {
    once: true,
    signal: listening.signal,
  });
}
