// Chooses where the progress box goes: a free corner of the stage, its bottom, or below it. It sets
// `data-place`, and gestures.css does the positioning.
import { useLayoutEffect, useRef } from 'react';
import type { RefObject } from 'react';
import type { Layout } from '../../../scene/diagram/layout';
import { findFreeCorner } from '../../../scene/diagram/boxPlacement';
import type { PlacementLayout } from '../../../scene/diagram/boxPlacement';

/** The smallest stage width at which the progress box may go in a corner. A narrower stage has none free. */
const MIN_WIDTH_FOR_CORNER_PX = 700;
/** The usual size of the box in a corner, in px. */
const cornerBoxSize = { width: 250, height: 100 };

/** Returns the free height below everything that is drawn, in px. */
const freeHeightAtBottom = ({
  height,
  nodeTargets = [],
  shown = [],
}: Layout & Pick<PlacementLayout, 'shown'>): number =>
  height - Math.max(0, ...[...nodeTargets, ...shown].map(({ box }) => box.bottom));

/**
 * Places the progress box, and returns the ref for its element. The box stays put while nodes move, and is
 * placed again when `notes` change its height.
 */
export function useProgressPlacement(layout: Layout, notes: string): RefObject<HTMLElement | null> {
  const box = useRef<HTMLElement>(null);
  const width = layout.width;
  const hasFooter = layout.hasFooter === true;
  const places = useRef(layout);
  useLayoutEffect(() => void (places.current = layout));
  const tallest = useRef(cornerBoxSize.height);
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    element.dataset['place'] = hasFooter ? 'foot' : 'topLeft';
    if (hasFooter) {
      if (element.offsetHeight > freeHeightAtBottom(places.current)) element.dataset['place'] = 'below';
      const scene = element.parentElement;
      scene?.toggleAttribute('data-progress-at-foot', element.dataset['place'] === 'foot');
      return () => scene?.removeAttribute('data-progress-at-foot');
    }
    if (notes !== '') tallest.current = Math.max(tallest.current, element.offsetHeight);
    const size = { ...cornerBoxSize, height: tallest.current };
    element.dataset['place'] =
      (width >= MIN_WIDTH_FOR_CORNER_PX && findFreeCorner(places.current, size)) || 'below';
  }, [width, hasFooter, notes]);
  return box;
}
