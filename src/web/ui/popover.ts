// What menus and explanations share: where they open, and what closes them. Safari 16 and Firefox 115 have no Popover API.
import { useEffectEvent, useLayoutEffect } from 'react';
import type { RefObject } from 'react';

const GAP = 6;
const EDGE = 8;
const DISMISS = 'dismiss';

export const isPopoverOpen = (): boolean => document.querySelector('.popover:not([hidden])') !== null;

/** Closes the popover around an element, and gives the focus back to its button. */
export function closePopover(from: Element): void {
  from.closest('.popover')?.dispatchEvent(new Event(DISMISS));
}

/** `opener` is the popover's button, or null while it is closed. Escape closes it, and so does a click or the focus elsewhere. */
export function usePopover(
  ref: RefObject<HTMLElement | null>,
  opener: HTMLElement | null,
  onClose: () => void,
): void {
  const close = useEffectEvent(onClose);
  useLayoutEffect(() => {
    const popover = ref.current;
    if (!popover || !opener) return;
    const dismiss = () => {
      opener.focus({ preventScroll: true });
      close();
    };
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.preventDefault(); // so the page ignores it
      dismiss();
    };
    const onElsewhere = ({ type, target }: Event) => {
      if (!(target instanceof Node) || popover.contains(target) || opener.contains(target)) return;
      // In Safari a click on a button focuses what is around it.
      if (type !== 'focusin' || !target.contains(opener)) close();
    };
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    popover.addEventListener(DISMISS, dismiss, options);
    addEventListener('keydown', onKey, options);
    addEventListener('pointerdown', onElsewhere, options);
    addEventListener('focusin', onElsewhere, options);
    addEventListener('resize', () => placeBeside(popover, opener), options);
    placeBeside(popover, opener);
    return () => listening.abort();
  }, [ref, opener]);
}

/** Below its button, or above it if there is more room, and always inside the window. */
function placeBeside(popover: HTMLElement, opener: Element): void {
  const anchor = opener.getBoundingClientRect();
  const { clientWidth, clientHeight } = document.documentElement;
  const above = anchor.top - GAP - EDGE;
  const below = clientHeight - anchor.bottom - GAP - EDGE;
  const isAbove = popover.offsetHeight > below && above > below;
  const space = Math.max(isAbove ? above : below, MOST_NEEDED);
  popover.style.maxHeight = `${Math.min(space, clientHeight - 2 * EDGE)}px`;
  const { offsetWidth: width, offsetHeight: height } = popover;
  const top = isAbove ? anchor.top - GAP - height : anchor.bottom + GAP;
  // In the right half of the window, the right edges are aligned.
  const left = anchor.left + anchor.width / 2 > clientWidth / 2 ? anchor.right - width : anchor.left;
  const within = (place: number, most: number) => Math.max(EDGE, Math.min(place, most - EDGE));
  popover.style.left = `${within(left, clientWidth - width)}px`;
  popover.style.top = `${within(top, clientHeight - height)}px`;
}

/** In a low window, a popover covers its button rather than show only two lines. */
const MOST_NEEDED = 240;
