// The place of the page's suggestion: beside its node; or, if it would lie on the ring there, or nearer to another node, at the nearest
// place that is free. Pure.
import { boxAround, distance, gapTo, grown, overlaps, touchesCircle } from './geometry';
import type { Box } from './geometry';
import { addButtonOn, crowdFrom, footprint } from './layout';
import type { Layout } from './layout';
import { boxAt, spot } from './spot';
import type { Places, Size, Spot } from './spot';

/** Px between the places that are tried, and from the edge of the stage. */
const step = 4;
/** On a lower stage the button is nearly as large as the ring, and near several nodes wherever it stands. Px. */
const tiny = 160;

const upTo = (end: number): number[] =>
  Array.from({ length: Math.max(0, Math.floor(end / step) - 1) }, (_, at) => (at + 1) * step);

/** Where rows leave no place free, it covers the far end of its node's row, which fills last. */
function inRows(beside: Spot, { labels, shown = [] }: Places, name: string, size: Size): Spot {
  const own = labels.get(name)?.box;
  const isFree = [...labels.values(), ...shown].every(({ box }) => !overlaps(boxAt(beside, size), box));
  return isFree || !own ? beside : { left: Math.max(step, own.right - size.width), top: own.bottom };
}

/** Requests are read above the cards. So it stands on its node's card, or else at the foot of that column. */
function onCard(places: Places, card: Box, name: string, size: Size): Spot {
  const { width, height, seats, labels, shown = [] } = places;
  const taken = [
    ...[...seats.values()].map(boxAround),
    ...[...labels.values(), ...shown].map(({ box }) => box),
  ];
  const label = labels.get(name);
  const middle = (card.left + card.right - size.width) / 2;
  const add = addButtonOn(places);
  const within = (left: number, end: number): number =>
    Math.max(step, Math.min(left, end - size.width - step));
  const lefts = [label?.anchor === 'start' ? label.box.left : middle, card.right - size.width - step];
  const own = upTo(card.bottom - card.top).flatMap((down) =>
    lefts.map((left) => ({ left: within(left, width), top: card.top + down })),
  );
  const foot = [middle, width / 2].map((left) => ({
    left: within(left, add.x - add.r),
    top: height - size.height - 1,
  }));
  const isFree = (at: Spot): boolean =>
    at.top + size.height < height && !taken.some((box) => overlaps(grown(boxAt(at, size), 2), box));
  return [...own, ...foot].find(isFree) ?? spot(places, name, size);
}

/** A press on a link must not hit the button. It steps aside if there is room. */
function offArrows(at: Spot, size: Size, layout: Layout & Pick<Places, 'shown'>): Spot {
  const { arrows = [], seats, labels, shown = [], width } = layout;
  const isFree = (box: Box): boolean =>
    box.left > 0 &&
    box.right < width &&
    ![...arrows, ...seats.values()].some((circle) => touchesCircle(grown(box, step), circle)) &&
    ![...labels.values(), ...shown].some((other) => overlaps(box, other.box));
  const places = arrows.length > 0 ? [0, 16, -16, 32, -32].map((by) => ({ ...at, left: at.left + by })) : [];
  return places.find((place) => isFree(boxAt(place, size))) ?? at;
}

/** Null if the ring has room only at another node. The node's menu has the same action. */
export function promptSpot(layout: Layout & Pick<Places, 'shown'>, name: string, size: Size): Spot | null {
  const card = layout.nodeTargets?.find((each) => each.name === name);
  if (card) return onCard(layout, card.box, name, size);
  const beside = offArrows(spot(layout, name, size), size, layout);
  const { geometry, seats, labels, shown = [] } = layout;
  const seat = seats.get(name);
  if (!seat) return beside;
  if (!geometry) return inRows(beside, layout, name, size);
  const { ring, ringInner, client, road, lane } = geometry;
  const touches = (box: Box, r: number): boolean => touchesCircle(box, { ...geometry, r });
  // Its neighbours come first, since they rule out most places.
  const others = [...seats.values()].toSorted((a, b) => distance(a, seat) - distance(b, seat));
  const isAtOwn = (at: Spot): boolean => {
    const box = boxAt(at, size);
    const own = gapTo(box, seat);
    return others.every((other) => gapTo(box, other) >= own);
  };
  if (!touches(boxAt(beside, size), ring) && isAtOwn(beside)) return beside;
  const circles = [
    ...[...seats.values()].flatMap((each) => footprint(each, seats.size < crowdFrom)),
    ...(layout.arrows ?? []),
    addButtonOn(layout),
  ];
  const boxes = [...labels.values(), ...shown].map(({ box }) => box);
  const isFree = (box: Box): boolean =>
    !touches(box, ring) &&
    !circles.some((circle) => touchesCircle(box, circle)) &&
    ![grown(boxAround(seat), step), ...boxes].some((other) => overlaps(box, other));
  const away = ({ left, top }: Spot): number =>
    distance(seat, { x: left + size.width / 2, y: top + size.height / 2 });
  const places = upTo(layout.height - size.height)
    .flatMap((top) => upTo(layout.width - size.width).map((left) => ({ left, top })))
    .map((at) => ({ at, far: away(at) }))
    .toSorted((a, b) => a.far - b.far)
    .map(({ at }) => at);
  const nearest = (isFit: (box: Box) => boolean): Spot | undefined =>
    places.find((at) => isAtOwn(at) && isFit(boxAt(at, size)));
  const nodes = [...seats.values()].map((each) => grown(boxAround(each), step));
  /** Replies are read inside the ring, so it reaches in there as little as it can. */
  const onRing = (r: number): Spot | undefined =>
    nearest((box) => !touches(box, r) && ![...nodes, ...boxes].some((other) => overlaps(box, other)));
  const gapToOwn = (at: Spot): number => gapTo(boxAt(at, size), seat);
  const closest = (): Spot | undefined =>
    places
      .filter((at) => gapToOwn(at) <= 2 * size.height && isFree(boxAt(at, size)))
      .toSorted((a, b) => gapToOwn(a) - gapToOwn(b))[0];
  // It covers a bit of the track, or even of the ring, rather than seem to belong to another node.
  return (
    nearest((box) => !touches(box, road + lane + 2) && isFree(box)) ??
    nearest(isFree) ??
    onRing(ringInner) ??
    onRing(client + step) ??
    (layout.height < tiny ? closest() : undefined) ??
    (isAtOwn(beside) ? beside : null)
  );
}

/** A place from the first screen, which is a scaled picture, moved just enough to leave nodes and labels in sight. */
export function offLabels(
  { seats, labels, shown = [] }: Places,
  { left, top }: Spot,
  size: Size,
): Spot | undefined {
  const words = [...labels.values(), ...shown];
  return [0, 1, -1, 2, -2, 3, 4, 5]
    .map((steps) => ({ left, top: top + steps * step }))
    .filter((at) => ![...seats.values()].some((seat) => touchesCircle(boxAt(at, size), seat)))
    .find((at) => !words.some(({ box }) => overlaps(box, boxAt(at, size))));
}
