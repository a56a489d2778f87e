// The drag-and-drop overlay of the stage: the handles of slot boundaries, and previews of dragged slots and
// replicas. It takes no pointer events, since view/dragging.ts listens on the stage itself.
import { useEffect, useId, useMemo, useRef } from 'react';
import { useStore as useZustand } from 'zustand';
import { slotBoundariesOf, isSameBoundary } from '../../../offers/actions/boundaries.ts';
import type { SlotBoundary } from '../../../offers/actions/boundaries.ts';
import { SLOTS } from '../../../scene/diagram/geometry.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import { parseSlotSelection } from '../../../story/state/selectionNames.ts';
import { slotBandOf } from '../../../scene/diagram/slotBand.ts';
import { useStore } from '../../store/index.ts';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { useWords } from '../../ui/words.tsx';
import { useOfferContext } from '../act/useOfferContext.ts';
import { BoundaryHandle } from './BoundaryHandle.tsx';
import { DragCaption } from './DragCaption.tsx';
import {
  moveBoundary,
  gestureResultStore,
  setGestureResult,
  whyBoundaryIsFixed,
} from '../act/performGesture.ts';
import { cancelDrag, useDrag } from './useDrag.ts';

const DragPreview = lazyComponent(() => import('./DragPreview.tsx').then((module) => module.DragPreview));

/** The most boundaries that get a keyboard handle. If there are more, only those of the selection get one. */
const MAX_BOUNDARY_HANDLES = 8;
const REFUSAL_MS = 5000;

function boundariesOfSelection(
  boundaries: readonly SlotBoundary[],
  selection: string | null,
): readonly SlotBoundary[] {
  const slots = parseSlotSelection(selection);
  const isSelected = ({ at, before, after }: SlotBoundary): boolean =>
    slots
      ? at === slots[0] || at === (slots[1] + 1) % SLOTS
      : before.owner === selection || after.owner === selection;
  return boundaries.filter(isSelected).slice(0, MAX_BOUNDARY_HANDLES);
}

/**
 * Shows for a few seconds why a gesture was refused, in the preview's place. A cancellation is announced to
 * screen readers only.
 */
function GestureFeedback({ layout, isDragging }: { readonly layout: Layout; readonly isDragging: boolean }) {
  const texts = useWords().gestures;
  const { refusal, isCancelled } = useZustand(gestureResultStore);
  useEffect(() => {
    if (!refusal) return;
    const timer = setTimeout(setGestureResult, REFUSAL_MS);
    return () => clearTimeout(timer);
  }, [refusal]);
  return (
    <div aria-live="polite">
      {refusal && !isDragging && (
        <DragCaption layout={layout}>{texts.refusals[refusal.why](refusal.node, refusal.other)}</DragCaption>
      )}
      {isCancelled && !isDragging && <span className="unseen">{texts.cancelled}</span>}
    </div>
  );
}

/**
 * Returns the boundaries between slot ranges. `isClosed` says whether the view draws the slots as a closed
 * ring. It is undefined if the view draws no slots, and the result is then empty.
 */
function useSlotBoundaries({ ring }: ReturnType<typeof useOfferContext>, isClosed: boolean | undefined) {
  return useMemo(() => (isClosed === undefined ? [] : slotBoundariesOf(ring, isClosed)), [isClosed, ring]);
}

export function DragOverlay({ layout }: { readonly layout: Layout }) {
  const texts = useWords().gestures;
  const context = useOfferContext();
  const selection = useStore((state) => state.selection);
  const overlay = useRef<HTMLDivElement>(null);
  const help = useId();
  const band = context.deployment === 'cluster' ? slotBandOf(layout) : null;
  const boundaries = useSlotBoundaries(context, band?.isClosed);
  const selected = boundariesOfSelection(boundaries, selection);
  const handles = boundaries.length > MAX_BOUNDARY_HANDLES ? selected : boundaries;
  const { drag, show, hovered } = useDrag(overlay, { layout, band, context, boundaries, handles });
  const moved = drag?.kind === 'boundary' ? drag : null;
  const byOf = (boundary: SlotBoundary) =>
    moved && isSameBoundary(moved.boundary, boundary) ? moved.by : null;
  const shown = boundaries.filter(
    (each) => handles.includes(each) || each.at === hovered || byOf(each) !== null,
  );
  function step(boundary: SlotBoundary, by: number): void {
    const refusal = whyBoundaryIsFixed(boundary, context);
    show(refusal ? null : { kind: 'boundary', boundary, by, isTyped: true });
    if (refusal) setGestureResult({ refusal });
  }
  function end(isConfirmed: boolean): void {
    if (!moved?.isTyped) return; // a pointer ends its own drag
    if (!isConfirmed) return cancelDrag(show);
    show(null);
    moveBoundary(moved.boundary, moved.by, boundaries, context);
  }
  return (
    <div ref={overlay} className="gestures" data-dragging={drag !== null}>
      {/* A hovered boundary starts the download before the drag. */}
      {(drag !== null || hovered !== null) && <DragPreview {...{ drag, band, layout, context }} />}
      {band &&
        shown.map((boundary) => (
          <BoundaryHandle
            key={boundaries.indexOf(boundary)}
            boundary={boundary}
            band={band}
            by={byOf(boundary)}
            isShown={selected.includes(boundary) || (boundary.at === hovered && !drag)}
            help={help}
            onMove={(by) => step(boundary, by)}
            onEnd={end}
          />
        ))}
      <span id={help} hidden>
        {texts.keys}
      </span>
      <GestureFeedback layout={layout} isDragging={drag !== null} />
    </div>
  );
}
