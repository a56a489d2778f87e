// A scroll container for a step's text, so that the answers, tools and main button stay on the screen when
// the text is long.
import { useLayoutEffect, useRef } from 'react';
import type { ReactNode } from 'react';

export function ScrollPane({ children }: { readonly children: ReactNode }) {
  const pane = useRef<HTMLDivElement>(null);
  // Put the pane into the tab order only while it overflows.
  useLayoutEffect(() => {
    const box = pane.current;
    if (!box?.firstElementChild) return;
    const observer = new ResizeObserver(() => {
      box.tabIndex = box.scrollHeight > box.clientHeight + 1 ? 0 : -1;
    });
    for (const element of [box, box.firstElementChild]) observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={pane} className="lesson-pane">
      <div>{children}</div>
    </div>
  );
}
