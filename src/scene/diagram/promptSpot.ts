// The place of the page's suggestion: beside its node; or, if it would lie on the ring there, or nearer to another node, at the nearest
// place that is free. Pure.
import { boxAround, distance, gapTo, grown, overlaps } from './geometry';
import type { Box, Circle } from './geometry';
import { surroundingsOf } from './layout';
import type { Layout } from './layout';
import { boxAt, spot } from './spot';
import type { Places, Size, Spot } from './spot';

/** Px between the places that are tried, and from the edge of the stage. */
const step = 4;
/** On a lower stage the button is nearly as large as the ring, and near several nodes wherever it stands. Px. */
const tiny = 160;

const touches = ({ left, top, right, bottom }: Box, circle: Circle): boolean =>
  distance(circle, {
    x: Math.min(Math.max(circle.x, left), right),
    y: Math.min(Math.max(circle.y, top), bottom),
  }) < circle.r;

const upTo = (end: number): number[] =>
  Array.from({ length: Math.max(0, Math.floor(end / step) - 1) }, (_, at) => (at + 1) * step);

/** Null if there is room only at another node. The node's menu has the same action. */
export function promptSpot(layout: Layout & Pick<Places, 'shown'>, name: string, size: Size): Spot | null {
  const beside = spot(layout, name, size);
  const { geometry, seats, labels, shown = [] } = layout;
  const seat = seats.get(name);
  if (!seat) return beside;
  const ring = { ...geometry, r: geometry.ring };
  const isAtOwn = (at: Spot): boolean =>
    [...seats.values()].every((other) => gapTo(boxAt(at, size), other) >= gapTo(boxAt(at, size), seat));
  if (!touches(boxAt(beside, size), ring) && isAtOwn(beside)) return beside;
  const { circles, disc } = surroundingsOf([...seats.values()], geometry, layout);
  const boxes = [...labels.values(), ...shown].map(({ box }) => box);
  const isFree = (box: Box): boolean =>
    !touches(box, ring) &&
    !circles.some((circle) => touches(box, circle)) &&
    ![grown(boxAround(seat), step), ...boxes].some((other) => overlaps(box, other));
  const away = ({ left, top }: Spot): number =>
    distance(seat, { x: left + size.width / 2, y: top + size.height / 2 });
  const places = upTo(layout.height - size.height).flatMap((top) =>
    upTo(layout.width - size.width).map((left) => ({ left, top })),
  );
  const nearest = (isFit: (box: Box) => boolean): Spot[] =>
    places.filter((at) => isFit(boxAt(at, size))).toSorted((a, b) => away(a) - away(b));
  const free = nearest(isFree);
  const offTrack = free.filter((at) => !touches(boxAt(at, size), disc));
  const nodes = [...seats.values()].map((each) => grown(boxAround(each), step));
  /** Replies are read inside the ring, so it reaches in there as little as it can. */
  const onRing = (r: number): Spot | undefined =>
    nearest(
      (box) =>
        !touches(box, { ...geometry, r }) && ![...nodes, ...boxes].some((other) => overlaps(box, other)),
    ).find(isAtOwn);
  const gapToOwn = (at: Spot): number => gapTo(boxAt(at, size), seat);
  const closest = (): Spot | undefined =>
    free.filter((at) => gapToOwn(at) <= 2 * size.height).toSorted((a, b) => gapToOwn(a) - gapToOwn(b))[0];
  // It covers a bit of the track, or even of the ring, rather than seem to belong to another node.
  return (
    offTrack.find(isAtOwn) ??
    free.find(isAtOwn) ??
    onRing(geometry.ringInner) ??
    onRing(geometry.client + step) ??
    (layout.height < tiny ? closest() : undefined) ??
    (isAtOwn(beside) ? beside : null)
  );
}
