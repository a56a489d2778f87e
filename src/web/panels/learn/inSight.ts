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

const hasTerminal = (box: HTMLElement | null): boolean =>
  box?.closest('.page')?.matches('[data-typing="true"]') === true;

/** If `partOf` the box is cut off by the edge, the drawer is up while that is wanted. Beside a terminal it would hide the ring. */
export function useRoomFor(
  box: RefObject<HTMLElement | null>,
  partOf: (box: HTMLElement) => Element | null,
  isWanted = true,
): void {
  const [isHidden, setHidden] = useState(false);
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      const part = box.current && partOf(box.current)?.getBoundingClientRect();
      setHidden(!hasTerminal(box.current) && (part?.bottom ?? 0) > innerHeight);
    });
    return () => cancelAnimationFrame(frame);
  }, [box, partOf]);
  useOpenDrawer(isHidden && isWanted);
}

const onwardOf = (answer: HTMLElement): Element | null => answer.nextElementSibling;

/** An explanation is read from its beginning, and Next comes after its end. */
export function useAnswerInSight(answer: RefObject<HTMLElement | null>): void {
  const isOpen = useDrawer();
  useEffect(() => {
    answer.current?.nextElementSibling?.scrollIntoView({ block: 'nearest' });
    inSight(answer.current);
    const [box, panel] = [answer.current, answer.current?.closest('.panel')];
    if (box && panel && box.getBoundingClientRect().top < panel.getBoundingClientRect().top)
      box.scrollIntoView({ block: 'start' });
  }, [answer, isOpen]);
  useRoomFor(answer, onwardOf);
}

/** The reason for a failed try stands above the terminal, and must not push its prompt away. */
export function inSightWithPrompt(element: HTMLElement | null): void {
  if (element) inSight(document.activeElement?.closest<HTMLElement>('.step-terminal') ?? null);
  inSight(element);
}
