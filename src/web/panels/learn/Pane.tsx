// Text that scrolls by itself if it is too long, so that answers, tools and the main button stay in sight.
import { useLayoutEffect, useRef } from 'react';
import type { ReactNode } from 'react';

export function Pane({ children }: { readonly children: ReactNode }) {
  const pane = useRef<HTMLDivElement>(null);
  // The keyboard must reach it, but only if it scrolls.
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
