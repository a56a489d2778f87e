// The words of a drag's preview or of its refusal.
import type { ReactNode } from 'react';
import type { Layout } from '../../../scene/diagram/layout.ts';

/** The caption of a drag: below the slot bar if the view has one, or else in the centre of the ring. */
export function DragCaption({ layout, children }: { readonly layout: Layout; readonly children: ReactNode }) {
  const { x = layout.width * 0.7, y = layout.height / 2, ringInner = 0, client = 0 } = layout.geometry ?? {};
  const { bar } = layout;
  if (bar)
    return (
      <p className="drag-words" data-under-bar style={{ top: bar.bottom }}>
        {children}
      </p>
    );
  const size = {
    minWidth: 2 * client + 4,
    minHeight: 2 * client + 4,
    maxWidth: Math.max(150, ringInner * 1.6),
  };
  return (
    <p className="drag-words" style={{ left: x, top: y, ...size }}>
      {children}
    </p>
  );
}
