// Marks an element with `data-cut` while the edge of the panel hides a part of it. Use it as a ref.

/** Not 1, since boxes have fractions of a pixel. */
const WHOLE = 0.95;

/** `covered`: so many px above the lower edge are hidden, too. */
export function markCut(element: Element | null, covered = 0): (() => void) | undefined {
  if (!element) return undefined;
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { intersectionRatio } of entries)
        element.toggleAttribute('data-cut', intersectionRatio < WHOLE);
    },
    { root: element.closest('.panels'), rootMargin: `0px 0px ${-covered}px`, threshold: WHOLE },
  );
  observer.observe(element);
  return () => observer.disconnect();
}

/** Marks each child, also later ones, when the edge or counters that stay in place hide a part of it. */
export function markCutChildren(parent: HTMLElement | null): (() => void) | undefined {
  const counters = parent?.closest('.panels')?.querySelector('.counters');
  if (!parent || !counters) return undefined;
  let stops: ReturnType<typeof markCut>[] = [];
  const watch = (children: Iterable<Element> = parent.children): void => {
    for (const stop of stops) stop?.();
    const scrolls = parent.closest('.panel') !== null;
    const covered = scrolls && getComputedStyle(counters).position === 'sticky' ? counters.clientHeight : 0;
    stops = [...children].map((child) => markCut(child, covered));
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
