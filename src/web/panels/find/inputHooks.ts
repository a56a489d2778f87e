// Hooks with which the list follows the key field's input.
import { useEffectEvent, useLayoutEffect, useState } from 'react';
import type { FieldLine } from '../key/KeyField.tsx';

/** Listens on the input itself, and so before the field and the page do. */
export function useInputEvent<Type extends keyof HTMLElementEventMap>(
  input: FieldLine['input'],
  type: Type,
  onEvent: (event: HTMLElementEventMap[Type]) => void,
): void {
  const handle = useEffectEvent(onEvent);
  useLayoutEffect(() => {
    const listening = new AbortController();
    input.current?.addEventListener(type, (event) => handle(event), { signal: listening.signal });
    return () => listening.abort();
  }, [input, type]);
}

/** The distance of the list from the field, and from the top of the screen. */
const MARGINS_PX = 20;

/** Returns the height in px that is visible above the input. A phone's keyboard changes it. */
export function useRoomAbove(input: FieldLine['input']): number {
  const [room, setRoom] = useState(innerHeight);
  useLayoutEffect(() => {
    function measure(): void {
      const top = input.current?.getBoundingClientRect().top;
      if (top) setRoom(top - (window.visualViewport?.offsetTop ?? 0) - MARGINS_PX);
    }
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(input.current?.closest('.page') ?? document.body);
    return () => observer.disconnect();
  }, [input]);
  return room;
}
