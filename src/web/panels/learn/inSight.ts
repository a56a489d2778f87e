// On a phone, what a step adds may be below the edge of the panel.
import { useEffect, useState } from 'react';
import type { RefObject } from 'react';
import { useDrawer } from '../../store/drawer';
import { useOpenDrawer } from '../../ui/openDrawer';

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

/** If the box's first such part is cut off by the edge or by the bar with Next, the drawer is up while that is wanted. */
export function useRoomFor(box: RefObject<HTMLElement | null>, selector: string, isWanted: boolean): void {
  const [isHidden, setHidden] = useState(false);
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      const part = box.current?.querySelector(selector)?.getBoundingClientRect();
      const bar = box.current?.parentElement?.querySelector('.answer + .onward')?.getBoundingClientRect();
      const hasTerminal = box.current?.closest('.page')?.matches('[data-typing="true"]'); // the open drawer would hide the ring
      setHidden(
        !hasTerminal && part !== undefined && part.bottom > Math.min(innerHeight, bar?.top ?? Infinity),
      );
    });
    return () => cancelAnimationFrame(frame);
  }, [box, selector]);
  useOpenDrawer(isHidden && isWanted);
}

/** The reason for a failed try stands above the terminal, and must not push its prompt away. */
export function inSightWithPrompt(element: HTMLElement | null): void {
  if (element) inSight(document.activeElement?.closest<HTMLElement>('.step-terminal') ?? null);
  inSight(element);
}
