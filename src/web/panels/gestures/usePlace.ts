// Chooses where the progress box goes: a free corner of the stage, its bottom, or below it. It sets
// `data-place`, and gestures.css does the positioning.
import { useLayoutEffect, useRef } from 'react';
import type { RefObject } from 'react';
import type { Layout } from '../../../scene/diagram/layout';
import { freeCorner } from '../../../scene/diagram/spot';
import type { Places } from '../../../scene/diagram/spot';

/** A stage narrower than this has no free corner. */
const narrow = 700;
/** The usual size of the box in a corner, in px. */
const room = { width: 250, height: 100 };

/** Returns the free height below everything that is drawn, in px. */
const footOf = ({ height, nodeTargets = [], shown = [] }: Layout & Pick<Places, 'shown'>): number =>
  height - Math.max(0, ...[...nodeTargets, ...shown].map(({ box }) => box.bottom));

/**
 * Places the progress box, and returns the ref for its element. The box stays put while nodes move, and is
 * placed again when `notes` change its height.
 */
export function usePlace(layout: Layout, notes: string): RefObject<HTMLElement | null> {
  const box = useRef<HTMLElement>(null);
  const width = layout.width;
  const hasFooter = layout.hasFooter === true;
  const places = useRef(layout);
  useLayoutEffect(() => void (places.current = layout));
  const tallest = useRef(room.height);
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    element.dataset['place'] = hasFooter ? 'foot' : 'topLeft';
    if (hasFooter) {
      if (element.offsetHeight > footOf(places.current)) element.dataset['place'] = 'below';
      const scene = element.parentElement;
      scene?.toggleAttribute('data-progress-at-foot', element.dataset['place'] === 'foot');
      return () => scene?.removeAttribute('data-progress-at-foot');
    }
    if (notes !== '') tallest.current = Math.max(tallest.current, element.offsetHeight);
    const size = { ...room, height: tallest.current };
    element.dataset['place'] = (width >= narrow && freeCorner(places.current, size)) || 'below';
  }, [width, hasFooter, notes]);
  return box;
}
