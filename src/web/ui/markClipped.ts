// Ref callbacks that set `data-cut` on elements while the side panel's edge clips them, for the style sheets.

/**
 * The visible share from which an element counts as unclipped. It is below 1, since boxes have fractions of a
 * pixel.
 */
const UNCLIPPED_RATIO = 0.95;

/**
 * Keeps `data-cut` on an element while it is clipped, and returns the cleanup function. The panel's lowest
 * `coveredPx` count as hidden, too.
 */
export function markClipped(element: Element | null, coveredPx = 0): (() => void) | undefined {
  if (!element) return undefined;
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { intersectionRatio } of entries)
        element.toggleAttribute('data-cut', intersectionRatio < UNCLIPPED_RATIO);
    },
    { root: element.closest('.panels'), rootMargin: `0px 0px ${-coveredPx}px`, threshold: UNCLIPPED_RATIO },
  );
  observer.observe(element);
  return () => observer.disconnect();
}

/**
 * Keeps `data-cut` on each child, including later ones, while the panel's edge or the sticky counters clip
 * it. Returns the cleanup function.
 */
export function markClippedChildren(parent: HTMLElement | null): (() => void) | undefined {
  const counters = parent?.closest('.panels')?.querySelector('.counters');
  if (!parent || !counters) return undefined;
  let stops: ReturnType<typeof markClipped>[] = [];
  const watch = (children: Iterable<Element> = parent.children): void => {
    for (const stop of stops) stop?.();
    const scrolls = parent.closest('.panel') !== null;
    const coveredPx = scrolls && getComputedStyle(counters).position === 'sticky' ? counters.clientHeight : 0;
    stops = [...children].map((child) => markClipped(child, coveredPx));
  };
  const added = new MutationObserver(() => watch());
  const resized = new ResizeObserver(() => watch());
  added.observe(parent, { childList: true });
  resized.observe(counters);
  return () => {
    added.disconnect();
    resized.disconnect();
    watch([]);
  };
}
