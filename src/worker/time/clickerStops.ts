// Remembers where the presses of a presentation clicker began and ended, so that going back, and forwards
// again, has the same stops as the first time. A replay could not find them again, since it has actions ahead.

/** Maps the instant (µs) at which a press began to that at which it paused, or to null if that is unknown. */
export type ClickerStops = Map<number, number | null>;

/** Returns the latest instant before `now` at which a press began. */
export function stopBefore(stops: ClickerStops, now: number): number | null {
  const earlier = [...stops.keys()].filter((from) => from < now);
  return earlier.length > 0 ? Math.max(...earlier) : null;
}

/** Forgets the stops from `at` on, where a new action changes the run. A press that got there now ends just before. */
export function forgetStopsFrom(stops: ClickerStops, at: number): void {
  for (const [from, to] of stops) {
    if (from >= at) stops.delete(from);
    else if (to !== null && to >= at) stops.set(from, from < at - 1 ? at - 1 : null);
  }
}

/** Forgets where the presses ended, since another branch of the run has other turning points. */
export function forgetStopEnds(stops: ClickerStops): void {
  for (const from of stops.keys()) stops.set(from, null);
}
