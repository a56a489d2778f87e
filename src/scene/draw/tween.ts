// A small tweening library. An element has at most one tween of each name; a new one replaces the old.
// d3-transition would add colour and style parsing that is not needed here, and d3-timer more than
// requestAnimationFrame.

export interface TweenTiming {
  readonly delay?: number;
  readonly duration: number;
  readonly ease?: (share: number) => number;
}

/** The cubic ease-out curve, from 0…1 to 0…1: fast at first, and slow at the end. */
export const easeOut = (share: number): number => 1 - (1 - share) ** 3;
const easeInOut = (share: number): number => (share < 0.5 ? 4 * share ** 3 : 1 - 4 * (1 - share) ** 3);

/** The functions that stop each element's running tweens, by the tween's name. */
const runningTweens = new WeakMap<Element, Map<string, () => void>>();

/** Calls `step` in each animation frame after `delay` ms. Returns a function that stops it. */
function onEachAnimationFrame(delay: number, step: (elapsed: number) => void): () => void {
  const begins = performance.now() + delay;
  let request = requestAnimationFrame(tick);
  function tick(now: number): void {
    request = requestAnimationFrame(tick);
    if (now >= begins) step(now - begins);
  }
  return () => cancelAnimationFrame(request);
}

export const isTweening = (element: Element, name: string): boolean =>
  runningTweens.get(element)?.has(name) === true;

export function stopTween(element: Element, name: string): void {
  runningTweens.get(element)?.get(name)?.();
  runningTweens.get(element)?.delete(name);
}

/**
 * Starts a named tween on an element. It calls `draw` in each animation frame with the eased progress, 0…1,
 * and `done` after the last one.
 */
export function tween(
  element: Element,
  name: string,
  { delay = 0, duration, ease = easeInOut }: TweenTiming,
  draw: (share: number) => void,
  done?: () => void,
): void {
  stopTween(element, name);
  const stop = onEachAnimationFrame(delay, (elapsed) => {
    const share = Math.min(1, elapsed / duration);
    draw(ease(share));
    if (share < 1) return;
    stopTween(element, name);
    done?.();
  });
  const stopByName = runningTweens.get(element) ?? new Map<string, () => void>();
  runningTweens.set(element, stopByName.set(name, stop));
}

/** Fades an element from its present opacity to full opacity. */
export function fadeIn(element: Element, timing: TweenTiming): void {
  const step = interpolateString(element.getAttribute('opacity') ?? '1', '1');
  tween(element, 'appear', timing, (share) => element.setAttribute('opacity', step(share)));
}

const numberPattern = /-?\d+(?:\.\d+)?(?:e[-+]?\d+)?/g;

/**
 * Returns a function that interpolates each number between two strings, and takes the rest from `to`. If they
 * have different counts of numbers, it switches to `to` at the end.
 */
export function interpolateString(from: string, to: string): (share: number) => string {
  const starts = from.match(numberPattern)?.map(Number) ?? [];
  const ends = to.match(numberPattern)?.map(Number) ?? [];
  if (starts.length !== ends.length) return (share) => (share < 1 ? from : to);
  return (share) => {
    if (share >= 1) return to;
    let index = 0;
    return to.replace(numberPattern, () => {
      const start = starts[index] ?? 0;
      const end = ends[index] ?? 0;
      index += 1;
      return String(start + (end - start) * share);
    });
  };
}
