// The machine's clocks and timers, out of reach of a test's fake timers, which replace the global ones and those of node:timers.
// Boundary: the bridge takes time from here only.
import { performance } from 'node:perf_hooks';
import timers from 'node:timers';
import { runInNewContext } from 'node:vm';

export const { setTimeout, clearTimeout, setImmediate, clearImmediate } = timers;

/** Milliseconds of a clock that only goes forward. */
export const steadyMs: () => number = performance.now.bind(performance);

/** Milliseconds since 1970. Date may be a fake before this file is loaded, and a new context has a Date of its own. */
export const unixMs = runInNewContext('Date.now') as () => number;

/** Resolves in the next turn of the event loop. */
export const nextTurn = (): Promise<void> => new Promise((done) => void setImmediate(done));
