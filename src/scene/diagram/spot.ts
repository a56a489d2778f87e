// Positions a popover or a button beside a node: under its label if that is free, else as near as possible
// without covering anything important.
// Boundary: pure; gets the positions of nodes and labels from the layout, and knows nothing of the box's
// content.
import { boxesOf } from './gaps';
import { boxAround, distance, gapTo, grown, overlaps } from './geometry';
import type { Box, Circle, Point } from './geometry';
import type { Scene } from './shapes';
import type { Letters } from './type';
import { wallBoxes } from './wallBoxes';

/** The part of a layout that placement needs: the stage's size, and what a box should not cover. */
export interface Places {
  readonly width: number;
  readonly height: number;
  readonly geometry?: Point & { readonly road: number; readonly client: number };
  readonly seats: ReadonlyMap<string, Circle>;
  readonly labels: ReadonlyMap<string, { readonly box: Box; readonly anchor: 'start' | 'middle' | 'end' }>;
  /**
   * Other shapes that must stay visible: chips (with their node), piles, memory and disk, cuts, tags, and
   * labels outside their reserved box.
   */
  readonly shown?: readonly { readonly node: string | null; readonly box: Box }[];
}

const isWithin = (box: Box, outer: Box): boolean =>
  box.left >= outer.left && box.right <= outer.right && box.top >= outer.top && box.bottom <= outer.bottom;

/**
 * Returns the boxes of everything that a scene draws besides its nodes and the labels in their reserved
 * boxes. Popovers and buttons avoid them.
 */
export function shownIn(
  { layout, nodes, chips, walls, taken = [] }: Scene,
  letters: Letters,
): NonNullable<Places['shown']> {
  const strayLabels = nodes.flatMap(({ name, label }) => {
    const place = layout.labels.get(name)?.box;
    return label
      ? [label.kept ?? boxesOf(label, letters)]
          .flat()
          .filter((box) => !place || !isWithin(box, grown(place, 1)))
      : [];
  });
  const others = [...taken, ...strayLabels, ...(layout.taken ?? []), ...wallBoxes(walls, letters)];
  return [...chips.map(({ node, box }) => ({ node, box })), ...others.map((box) => ({ node: null, box }))];
}

export interface Spot {
  readonly left: number;
  readonly top: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

const gap = 8; // px between a box and its node or label
const edge = 6; // px between a box and the edge of the stage
const crown = 0.6; // height above a node, in radii
const mark = 6; // px around a selected node
/** A box that is wider than this share of the stage goes to the stage's top or bottom, not beside a node. */
const broad = 0.6;

/** The cost of covering one px² of a node, a label or the ring. */
const prices = { node: 20, label: 5, ring: 1 };
/** The extra cost of a position that is not under the label, in px² of covered ring. */
const elsewhere = 4000;
/** The extra cost of a position that hides the node's replies or data, in the same unit. */
const inWay = 8000;

const withCrown = (seat: Circle): Box => {
  const box = boxAround(seat);
  return { ...box, top: box.top - seat.r * crown };
};

export const boxAt = ({ left, top }: Spot, { width, height }: Size): Box => ({
  left,
  top,
  right: left + width,
  bottom: top + height,
});

function shared(a: Box, b: Box): number {
  const overlapX = Math.min(a.right, b.right) - Math.max(a.left, b.left);
  const overlapY = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  return overlapX > 0 && overlapY > 0 ? overlapX * overlapY : 0;
}

const shares = [0, 0.25, 0.5, 0.75, 1];

/** Estimates the area of a box that covers the ring, its track or its inside, px². */
function onRing(box: Box, { geometry }: Places): number {
  if (!geometry) return 0;
  const points = shares.flatMap((across) =>
    shares.map((down) => ({
      x: box.left + across * (box.right - box.left),
      y: box.top + down * (box.bottom - box.top),
    })),
  );
  const inside = points.filter((point) => distance(point, geometry) < geometry.road).length;
  return (inside / points.length) * (box.right - box.left) * (box.bottom - box.top);
}

const clientBox = ({ geometry }: Places): Box[] =>
  geometry ? [boxAround({ ...geometry, r: geometry.client })] : [];

function covered(box: Box, name: string, layout: Places): number {
  let sum = onRing(box, layout) * prices.ring;
  for (const client of clientBox(layout)) sum += shared(box, client) * prices.label;
  for (const [other, seat] of layout.seats)
    if (other !== name) sum += shared(box, withCrown(seat)) * prices.node;
  for (const [other, label] of layout.labels) {
    const area = other === name ? 0 : shared(box, label.box);
    if (area > 0) sum += elsewhere + area * prices.label; // one covered letter is worth another place
  }
  for (const data of layout.shown ?? [])
    if (overlaps(box, data.box)) sum += inWay + shared(box, data.box) * prices.node;
  return sum;
}

/** Whether the box lies between the client and the node, where requests and replies are drawn. */
function isInWay(box: Box, seat: Circle, { geometry }: Places): boolean {
  if (!geometry) return false;
  const length = distance(seat, geometry);
  return shares.some((share) => {
    const along = (geometry.client + share * (length - seat.r - geometry.client)) / length;
    const x = geometry.x + along * (seat.x - geometry.x);
    const y = geometry.y + along * (seat.y - geometry.y);
    return overlaps(box, boxAround({ x, y, r: gap }));
  });
}

/** Returns a centred position at the bottom of the stage, or at the top if that hides less of the node. */
function across(size: Size, nodeBoxes: readonly Box[], { width, height }: Places): Spot {
  const left = (width - size.width) / 2;
  const hiddenArea = (at: Spot) => nodeBoxes.reduce((sum, box) => sum + shared(boxAt(at, size), box), 0);
  const atBottom = { left, top: height - size.height - edge };
  const atTop = { left, top: edge };
  return hiddenArea(atBottom) <= hiddenArea(atTop) ? atBottom : atTop;
}

/**
 * Lists the candidate positions along each side of the node and of its label: flush with either end, and
 * centred. They are shifted to stay within the stage.
 */
function choicesBeside(nodeBoxes: readonly Box[], { width, height }: Size, stage: Places): Spot[] {
  const clamp = (at: number, end: number) => Math.min(Math.max(at, edge), end - edge);
  return nodeBoxes.flatMap(({ left, right, top, bottom }) => {
    const lefts = [left, right - width, (left + right - width) / 2];
    const tops = [top, bottom - height, (top + bottom - height) / 2];
    return [
      ...[bottom + gap, top - gap - height].flatMap((side) =>
        lefts.map((at) => ({ left: clamp(at, stage.width - width), top: side })),
      ),
      ...[right + gap, left - gap - width].flatMap((side) =>
        tops.map((at) => ({ left: side, top: clamp(at, stage.height - height) })),
      ),
    ];
  });
}

const isOnStage = (box: Box, { width, height }: Places): boolean =>
  box.left >= edge && box.top >= edge && box.right <= width - edge && box.bottom <= height - edge;

/**
 * A box up to this height counts as a button, px. Unlike a menu, it may move away from its node, on a grid of
 * the step below.
 */
const buttonHeight = 60;
const step = 8;

/**
 * Returns `at` if a box there covers nothing, else the free position that is nearest to the node. If none is
 * free, `at` stays.
 */
function clearOf(at: Spot, size: Size, seat: Circle, layout: Places): Spot {
  const { seats, labels, shown = [], width, height } = layout;
  const taken = [
    ...[...seats.values()].map(withCrown),
    ...[...labels.values(), ...shown].map(({ box }) => box),
    ...clientBox(layout),
  ];
  const isClear = (box: Box): boolean => !taken.some((other) => overlaps(box, other));
  if (isClear(boxAt(at, size))) return at;
  let best = { at, cost: Infinity };
  for (let top = edge; top + size.height <= height - edge; top += step)
    for (let left = edge; left + size.width <= width - edge; left += step) {
      const box = boxAt({ left, top }, size);
      const gapToNode = gapTo(box, seat);
      if (gapToNode >= best.cost || !isClear(grown(box, 2))) continue;
      const cost = gapToNode + (isInWay(box, seat, layout) ? size.width : 0);
      if (cost < best.cost) best = { at: { left, top }, cost };
    }
  return best.at;
}

/** Returns the top left corner for a box of this size beside the named node, in px of the stage. */
export function spot(layout: Places, name: string, size: Size): Spot {
  const at = cheapest(layout, name, size);
  const seat = layout.seats.get(name);
  const isButton = size.height <= buttonHeight && size.width <= layout.width * broad;
  return seat && isButton ? clearOf(at, size, seat, layout) : at;
}

/**
 * Returns the candidate position beside a node that covers the least. The one under its label is preferred.
 */
function cheapest(layout: Places, name: string, size: Size): Spot {
  const seat = layout.seats.get(name);
  const label = layout.labels.get(name);
  const nodeBoxes = [
    ...(seat ? [grown(withCrown(seat), mark)] : []),
    ...(label ? [label.box] : []),
    ...(layout.shown ?? []).flatMap(({ node, box }) => (node === name ? box : [])),
  ]; // the first choice is under the last of them
  const anchorBox = nodeBoxes.at(-1);
  if (!seat || !anchorBox || size.width > layout.width * broad) return across(size, nodeBoxes, layout);
  const isCentred = !label || label.anchor === 'middle';
  const flushLeft = label?.anchor === 'end' ? anchorBox.right - size.width : anchorBox.left;
  const under = {
    left: isCentred ? (anchorBox.left + anchorBox.right - size.width) / 2 : flushLeft,
    top: anchorBox.bottom + gap,
  };
  const atEdge = across(size, nodeBoxes, layout);
  let best: { readonly at: Spot; readonly cost: number } | null = null;
  for (const at of [under, ...choicesBeside(nodeBoxes, size, layout)]) {
    const box = boxAt(at, size);
    if (!isOnStage(box, layout) || nodeBoxes.some((each) => overlaps(box, each))) continue;
    const price =
      covered(box, name, layout) + (at === under ? 0 : elsewhere) + (isInWay(box, seat, layout) ? inWay : 0);
    if (!best || price < best.cost) best = { at, cost: price };
  }
  if (!best) return atEdge;
  const edgeBox = boxAt(atEdge, size);
  const isFree = !isInWay(edgeBox, seat, layout) && !nodeBoxes.some((each) => overlaps(edgeBox, each));
  const isBetter = isFree && covered(edgeBox, name, layout) + elsewhere < best.cost;
  return isBetter && isInWay(boxAt(best.at, size), seat, layout) ? atEdge : best.at;
}

/**
 * Returns a corner of the stage in which a box of this size covers almost nothing, or null. The bottom left
 * is reserved for the page's notices.
 */
export function freeCorner(places: Places, size: Size): 'topLeft' | 'topRight' | 'bottomRight' | null {
  const left = places.width - size.width - 2 * edge;
  const corners = [
    { name: 'bottomRight', left, top: places.height - size.height - 88 }, // above the "+", and the labels beside it
    { name: 'topLeft', left: 2 * edge, top: gap },
    { name: 'topRight', left, top: gap },
  ] as const;
  return corners.find((corner) => covered(boxAt(corner, size), '', places) < elsewhere)?.name ?? null;
}
