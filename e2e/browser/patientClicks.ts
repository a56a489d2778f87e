// A script clicks faster than a person, and the page would take many of its clicks for double taps.

/** Runs in the page. From then on, each mouse event seems to come at least a second after the one before. */
export function spaceOutClicks(): void {
  let time = performance.now();
  Object.defineProperty(MouseEvent.prototype, 'timeStamp', { configurable: true, get: () => (time += 1000) });
}
