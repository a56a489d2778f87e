// Text that changes all the time. It is written past React, from the stage's channel, and only when it differs.
import { useEffect, useRef } from 'react';
import type { Live, Latest } from '../store';
import { useRunStores } from './runStores';

interface Props<From> {
  readonly read: (from: From) => string;
  readonly className?: string;
}

function write(element: HTMLElement | null, text: string): void {
  if (!element || element.textContent === text) return;
  element.textContent = text;
  element.dataset['text'] = text; // a stylesheet can read this, but not the text
}

/** Once per frame: the clock, offsets. */
export function LatestText({ read, className }: Props<Latest>) {
  const element = useRef<HTMLSpanElement>(null);
  const { frames } = useRunStores();
  useEffect(() => frames.subscribe((latest) => write(element.current, read(latest))), [read, frames]);
  return <span ref={element} className={className} />;
}

/** At most five times a second: figures that people read. */
export function LiveText({ read, className }: Props<Live>) {
  const element = useRef<HTMLSpanElement>(null);
  const { live } = useRunStores();
  useEffect(() => {
    write(element.current, read(live.getState()));
    return live.subscribe((now) => write(element.current, read(now)));
  }, [read, live]);
  return <span ref={element} className={className} />;
}
