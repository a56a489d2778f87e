// Marks an element with `data-cut` while the edge of the panel hides a part of it. Use it as a ref.

/** Not 1, since boxes have fractions of a pixel. */
const WHOLE = 0.95;

export function markCut(element: HTMLElement | null): (() => void) | undefined {
  if (!element) return undefined;
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { intersectionRatio } of entries)
        element.toggleAttribute('data-cut', intersectionRatio < WHOLE);
    },
    { root: element.closest('.panels'), threshold: WHOLE },
  );
  observer.observe(element);
  return () => observer.disconnect();
}
