// Tracks the current drag on the stage, and the slot boundary under the mouse. A drag moves a boundary, half
// of a slot range, or a replica.
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { RefObject } from 'react';
import { clamped, halfAt, isSameBoundary } from '../../../story/offers/boundaries';
import type { Boundary, Half } from '../../../story/offers/boundaries';
import { distance, touchesCircle } from '../../../scene/diagram/geometry';
import type { Point } from '../../../scene/diagram/geometry';
import type { Layout } from '../../../scene/diagram/layout';
import { boundaryNear, slotNear } from '../../../scene/diagram/slotBand';
import type { SlotBand } from '../../../scene/diagram/slotBand';
import { emptyMastersIn, isMovable, newMastersOf, whyNoDrop } from '../../../story/offers/gestures';
import { serverNamed } from '../../../story/offers/offer';
import type { OfferContext } from '../../../story/offers/offer';
import { listenToDrags } from '../../view/dragging';
import type { DragListener, Grab } from '../../view/dragging';
import { moveBoundary, moveHalf, moveReplica, tell } from '../act/gesturing';

export interface BoundaryDrag {
  readonly kind: 'boundary';
  readonly boundary: Boundary;
  /** The distance moved, in slots. It is positive towards higher slots. */
  readonly by: number;
  readonly isTyped?: boolean;
}

export interface ReplicaDrag {
  readonly kind: 'replica';
  readonly node: string;
  readonly at: Point;
  readonly over: string | null;
}

export interface HalfDrag {
  readonly kind: 'half';
  readonly half: Half;
  readonly at: Point;
  readonly over: string | null;
}

export type Drag = BoundaryDrag | HalfDrag | ReplicaDrag;

/** What a drag needs to know about the stage. It is read anew on each pointer move. */
interface Seen {
  readonly layout: Layout;
  readonly band: SlotBand | null;
  readonly context: OfferContext;
  readonly boundaries: readonly Boundary[];
  /**
   * The boundaries that have a handle. A finger can grab only these, or every touch on a crowded ring would
   * start a drag.
   */
  readonly handles: readonly Boundary[];
}

/** The hit radius around a boundary or a small node, for each kind of pointer. */
const reach = { mouse: 12, finger: 22 };
/** A boundary that is dragged less than this snaps back to where it was. */
const snap = 2;

function seatNear(at: Point, { seats }: Layout, minRadius: number): string | null {
  const near = [...seats.values()].filter((seat) => distance(at, seat) <= Math.max(seat.r, minRadius));
  return near.toSorted((a, b) => distance(at, a) - distance(at, b))[0]?.name ?? null;
}

/** Returns the name of the node at a drop point, or null. A drop anywhere on a node's card counts. */
const targetAt = (at: Point, layout: Layout): string | null =>
  layout.nodeTargets?.find(({ box }) => touchesCircle(box, { ...at, r: 1 }))?.name ??
  seatNear(at, layout, reach.finger);

function grabBoundary(boundary: Boundary, getInput: () => Seen, show: (drag: Drag | null) => void): Grab {
  let by = 0;
  function slotsTo(point: Point): number {
    const { band } = getInput();
    if (!band) return 0;
    by += band.slotsTo(point, boundary.at + by);
    return Math.abs(by) * band.slotWidth < snap ? 0 : clamped(boundary, by);
  }
  return {
    move: (to) => show({ kind: 'boundary', boundary, by: slotsTo(to) }),
    drop(at) {
      const { boundaries, context } = getInput();
      show(null);
      moveBoundary(boundary, slotsTo(at), boundaries, context);
    },
    cancel: () => cancel(show),
  };
}

/** Starts dragging half of a slot range towards a master without slots. */
function grabHalf(half: Half, getInput: () => Seen, show: (drag: Drag | null) => void): Grab {
  const overAt = (at: Point) => targetAt(at, getInput().layout);
  return {
    move: (at) => show({ kind: 'half', half, at, over: overAt(at) }),
    drop(at) {
      show(null);
      moveHalf(half, overAt(at), getInput().context);
    },
    cancel: () => cancel(show),
  };
}

function halfNear(at: Point, { band, context }: Seen, near: number): Half | null {
  const slot = band ? slotNear(at, band, near) : null;
  return slot === null || emptyMastersIn(context).length === 0 ? null : halfAt(slot, context.ring);
}

function grabReplica(name: string, getInput: () => Seen, show: (drag: Drag | null) => void): Grab {
  const overAt = (at: Point) => targetAt(at, getInput().layout);
  return {
    move: (at) => show({ kind: 'replica', node: name, at, over: overAt(at) }),
    drop(at) {
      const { context } = getInput();
      const over = overAt(at);
      const node = serverNamed(context, name);
      if (!node || over === name) return cancel(show);
      show(null);
      const offer = newMastersOf(node, context).find(({ whom }) => whom === over);
      const target = context.nodes.find((each) => each.name === over);
      if (offer) moveReplica(offer, context);
      else tell({ refusal: whyNoDrop(node, target, context) });
    },
    cancel: () => cancel(show),
  };
}

/** Ends a drag without effect, and announces that. */
export function cancel(show: (drag: null) => void): void {
  show(null);
  tell({ isCancelled: true });
}

/**
 * Listens for drags on the stage, of which `overlay` must be a sibling. Returns the current drag, its setter,
 * and the slot of the hovered boundary.
 */
export function useDrag(overlay: RefObject<Element | null>, input: Seen) {
  const [drag, show] = useState<Drag | null>(null);
  const [hovered, setHovered] = useState<number | null>(null);
  const latest = useRef(input);
  useLayoutEffect(() => void (latest.current = input));
  useEffect(() => {
    const stage = overlay.current?.parentElement?.querySelector<HTMLElement>('.stage');
    if (!stage) return;
    const getInput = () => latest.current;
    const listener: DragListener = {
      grab(at, isFinger) {
        const { layout, band, context, boundaries, handles } = getInput();
        const near = reach[isFinger ? 'finger' : 'mouse'];
        const boundary = band ? boundaryNear(at, isFinger ? handles : boundaries, band, near) : null;
        if (boundary) return grabBoundary(boundary, getInput, show);
        const half = halfNear(at, getInput(), near);
        if (half) return grabHalf(half, getInput, show);
        const node = serverNamed(context, seatNear(at, layout, near));
        return node && isMovable(node) ? grabReplica(node.name, getInput, show) : null;
      },
      hover(at) {
        const { band, boundaries } = getInput();
        const boundary = at && band ? boundaryNear(at, boundaries, band, reach.mouse) : null;
        stage.toggleAttribute(
          'data-grab',
          boundary !== null || (at !== null && halfNear(at, getInput(), reach.mouse) !== null),
        );
        setHovered(boundary?.at ?? null);
      },
    };
    return listenToDrags(stage, listener);
  }, [overlay]);
  // Cancel a keyboard drag whose handle has gone, since no key could end it any more.
  if (
    drag?.kind === 'boundary' &&
    drag.isTyped &&
    !input.handles.some((each) => isSameBoundary(each, drag.boundary))
  )
    show(null);
  return { drag, show, hovered };
}
