// The place of the box with the progress. It sets `data-place`, and gestures.css does the rest.
import { useLayoutEffect, useRef } from 'react';
import type { RefObject } from 'react';
import type { Layout } from '../../../scene/diagram/layout';
import { freeCorner } from '../../../scene/diagram/spot';
import type { Places } from '../../../scene/diagram/spot';

/** On a stage narrower than this (px), no corner is free. */
const narrow = 700;
/** Its usual size in a corner, px. */
const room = { width: 250, height: 100 };

/** The height that is free below everything that is drawn, px. */
const footOf = ({ height, nodeTargets = [], shown = [] }: Layout & Pick<Places, 'shown'>): number =>
  height - Math.max(0, ...[...nodeTargets, ...shown].map(({ box }) => box.bottom));

/** It keeps its place while nodes move, and looks for another when its `notes` change its height. */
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
