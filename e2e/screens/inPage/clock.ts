// Virtual time for the whole page. Timers, animation frames, React's tasks and lazy imports go on only when the judge says so, in a
// fixed order. So a screen is the same on a slow machine, and stands still while it is measured.
// Playwright's clock would leave React's tasks, imports and the browser's observers to race with the timers.

/** The longest tick that the page gives its engine: see src/worker/page/tickLoop.ts. */
export const FRAME_MS = 100;
/** More than the longest chain of promises in the page. A real task would let the browser render at a moment of its own choice. */
const MICROTASK_TURNS = 100;
const MAX_ROUNDS = 200;

type Callback = (...args: unknown[]) => void;

const requestRealFrame = requestAnimationFrame.bind(window);
const setRealTimeout = setTimeout.bind(window);

let nowMs = 1000;
let lastId = 0;
const timers = new Map<number, { dueMs: number; readonly everyMs: number | null; readonly run: Callback }>();
const animationCallbacks = new Map<number, FrameRequestCallback>();
const tasks: Callback[] = [];
const imports: { readonly loading: Promise<unknown>; readonly release: Callback }[] = [];

const timerSetter =
  (repeats: boolean) =>
  (callback: Callback, delayMs = 0, ...args: unknown[]): number => {
    timers.set(++lastId, {
      dueMs: nowMs + delayMs,
      everyMs: repeats ? delayMs : null,
      run: () => callback(...args),
    });
    return lastId;
  };

export function installClock(): void {
  performance.now = () => nowMs;
  Object.assign(window, {
    Worker: undefined, // the engine then runs on the page, under this clock
    setTimeout: timerSetter(false),
    setInterval: timerSetter(true),
    clearTimeout: (id: number) => timers.delete(id),
    clearInterval: (id: number) => timers.delete(id),
    requestAnimationFrame: (callback: FrameRequestCallback) => (
      animationCallbacks.set(++lastId, callback),
      lastId
    ),
    cancelAnimationFrame: (id: number) => animationCallbacks.delete(id),
    setImmediate: (task: Callback) => tasks.push(task), // React's scheduler prefers it to a MessageChannel
  });
}

/** ../site.ts passes each `import()` of the page through this. */
export const holdImport = (loading: Promise<unknown>): Promise<unknown> =>
  new Promise((resolve) => imports.push({ loading, release: () => resolve(loading) }));

/** Ends CSS transitions and animations. Endless ones stand at their beginning. */
export function finishAnimations(): void {
  for (const animation of document.getAnimations()) {
    if (animation.effect?.getComputedTiming().endTime === Infinity) animation.cancel();
    else animation.finish();
  }
}

/** Lets the browser render, and call its observers, until a frame changes nothing. */
async function render(): Promise<void> {
  let hasChanged = true;
  const onChange = (): void => void (hasChanged = true);
  const observer = new MutationObserver(onChange);
  observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
  for (let round = 0; hasChanged; round++) {
    if (round === MAX_ROUNDS) throw new Error('the layout does not come to rest');
    hasChanged = false;
    finishAnimations();
    // Scroll events and intersections of one frame arrive by the end of the next.
    await new Promise((done) => requestRealFrame(() => requestRealFrame(() => setRealTimeout(done))));
  }
  observer.disconnect();
}

/** Runs all that is ready, without any time passing. */
async function drain(): Promise<void> {
  for (let round = 0; round < MAX_ROUNDS; round++) {
    for (let turn = 0; turn < MICROTASK_TURNS; turn++) await Promise.resolve();
    if (tasks.length > 0) tasks.shift()?.();
    else if (imports.length === 0) return;
    else {
      const held = imports.splice(0);
      finishAnimations();
      await Promise.allSettled(held.map(({ loading }) => loading));
      await render();
      for (const { release } of held) release();
    }
  }
  throw new Error('the page does not come to rest');
}

/** Afterwards, nothing changes until time passes. */
export async function settle(): Promise<void> {
  for (let round = 0; round < MAX_ROUNDS; round++) {
    await drain();
    await render();
    if (tasks.length + imports.length === 0) return;
  }
  throw new Error('the page does not come to rest');
}

/** One frame of virtual time. The browser paints nothing meanwhile. */
export async function nextAnimationFrame(): Promise<void> {
  await drain();
  nowMs += FRAME_MS;
  const due = [...timers].filter(([, { dueMs }]) => dueMs <= nowMs);
  for (const [id, timer] of due.toSorted(([, a], [, b]) => a.dueMs - b.dueMs)) {
    if (!timers.has(id)) continue;
    if (timer.everyMs === null) timers.delete(id);
    else timer.dueMs = nowMs + timer.everyMs;
    timer.run();
    await drain();
  }
  const requested = [...animationCallbacks];
  for (const [id, callback] of requested) if (animationCallbacks.delete(id)) callback(nowMs);
  await drain();
}
