// Spans whose text changes many times a second. They subscribe to the run and write to the DOM directly,
// without a React render, and only when the text differs.
import { useEffect, useRef } from 'react';
import type { LiveValues, LatestFrame } from '../../store/index.ts';
import { useRunStores } from '../run/runStores.tsx';

interface Props<From> {
  readonly read: (from: From) => string;
  readonly className?: string;
}

function writeTextIfChanged(element: HTMLElement | null, text: string): void {
  if (!element || element.textContent === text) return;
  element.textContent = text;
  element.dataset['text'] = text; // a stylesheet can read this, but not the text
}

/** A span that updates with every frame from the worker, for the clock and offsets. */
export function PerFrameText({ read, className }: Props<LatestFrame>) {
  const element = useRef<HTMLSpanElement>(null);
  const { frames } = useRunStores();
  useEffect(
    () => frames.subscribe((latest) => writeTextIfChanged(element.current, read(latest))),
    [read, frames],
  );
  return <span ref={element} className={className} />;
}

/** A span that updates at most five times a second, for numbers that people need time to read. */
export function LiveText({ read, className }: Props<LiveValues>) {
  const element = useRef<HTMLSpanElement>(null);
  const { live } = useRunStores();
  useEffect(() => {
    writeTextIfChanged(element.current, read(live.getState()));
    return live.subscribe((now) => writeTextIfChanged(element.current, read(now)));
  }, [read, live]);
  return <span ref={element} className={className} />;
}
