// A ref callback that sets `data-cut` on an element while the side panel's edge clips it, for the style sheets.

/**
 * The visible share from which an element counts as unclipped. It is below 1, since boxes have fractions of a
 * pixel.
 */
const UNCLIPPED_RATIO = 0.95;

/** Keeps `data-cut` on an element while it is clipped, and returns the cleanup function. */
export function markClipped(element: Element | null): (() => void) | undefined {
  if (!element) return undefined;
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { intersectionRatio } of entries)
        element.toggleAttribute('data-cut', intersectionRatio < UNCLIPPED_RATIO);
    },
    { root: element.closest('.panels'), threshold: UNCLIPPED_RATIO },
  );
  observer.observe(element);
  return () => observer.disconnect();
}
