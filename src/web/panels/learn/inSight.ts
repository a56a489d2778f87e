// On a phone, what a step adds may be below the edge of the panel.
import { useEffect } from 'react';
import type { RefObject } from 'react';
import { useDrawer } from '../../store/drawer';

/** As a ref, it scrolls to an element when that appears. */
export function inSight(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** The same, and again when the drawer moves. */
export function useInSight(box: RefObject<HTMLElement | null>, isWanted = true): void {
  const isOpen = useDrawer();
  useEffect(() => {
    if (isWanted) inSight(box.current);
  }, [box, isWanted, isOpen]);
}

/** The reason for a failed try stands above the terminal, and must not push its prompt away. */
export function inSightWithPrompt(element: HTMLElement | null): void {
  if (element) inSight(document.activeElement?.closest<HTMLElement>('.step-terminal') ?? null);
  inSight(element);
}
