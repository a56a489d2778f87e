// Positions the prompt, the button with which the page suggests an action on a node. It goes beside its node.
// If it would cover the ring there, or be nearer to another node, it goes to the nearest free position. Pure.
import { boxAround, distance, gapToCircle, padBox, overlaps, touchesCircle } from './geometry.ts';
import type { Box } from './geometry.ts';
import { addButtonOn, MIN_NODES_FOR_FEW_LABELS, nodeFootprint } from './layout.ts';
import type { Layout } from './layout.ts';
import { boxAt, isWithin, placeBesideNode } from './boxPlacement.ts';
import type { PlacementLayout, Size, BoxPosition } from './boxPlacement.ts';

/**
 * The step of the grid that is searched for a free position for the button, px. Also the button's minimum
 * distance from the edge of the stage.
 */
const GRID_STEP_PX = 4;
/** The gap between the button and a replication arrow, px. */
const ARROW_GAP_PX = 8;
/**
 * The stage height below which the suggested action's button is nearly as large as the ring, and so is near
 * several nodes wherever it is.
 */
const TINY_STAGE_HEIGHT_PX = 160;

const gridStepsUpTo = (end: number): number[] =>
  Array.from({ length: Math.max(0, Math.floor(end / GRID_STEP_PX) - 1) }, (_, at) => (at + 1) * GRID_STEP_PX);

/**
 * Returns the button's position in a view that draws each node as a row: `beside` if it covers nothing there,
 * else below the right end of the node's label. That part of a row is the last to fill up.
 */
function placeInRows(
  beside: BoxPosition,
  { labels, shown = [] }: PlacementLayout,
  name: string,
  size: Size,
): BoxPosition {
  const ownLabel = labels.get(name)?.box;
  const isFree = [...labels.values(), ...shown].every(({ box }) => !overlaps(boxAt(beside, size), box));
  return isFree || !ownLabel
    ? beside
    : { left: Math.max(GRID_STEP_PX, ownLabel.right - size.width), top: ownLabel.bottom };
}

/**
 * Returns the button's position in a view of cards: on its node's card, or else across that card's lower edge, or at
 * the bottom of the stage. The room above the cards stays free for requests.
 */
function placeOnCard(places: PlacementLayout, card: Box, name: string, size: Size): BoxPosition {
  const { width, height, positions, labels, shown = [] } = places;
  const taken = [
    ...[...positions.values()].map(boxAround),
    ...[...labels.values(), ...shown].map(({ box }) => box),
  ];
  const label = labels.get(name);
  const middle = (card.left + card.right - size.width) / 2;
  const addButton = addButtonOn(places);
  const clampLeft = (left: number, end: number): number =>
    Math.max(GRID_STEP_PX, Math.min(left, end - size.width - GRID_STEP_PX));
  const lefts = [label?.anchor === 'start' ? label.box.left : middle, card.right - size.width - GRID_STEP_PX];
  const onOwnCard = gridStepsUpTo(card.bottom - card.top).flatMap((down) =>
    lefts.map((left) => ({ left: clampLeft(left, width), top: card.top + down })),
  );
  const atBottom = [middle, width / 2].map((left) => ({
    left: clampLeft(left, addButton.x - addButton.r),
    top: height - size.height - 1,
  }));
  // Lines meet a card in the middle of its edge.
  const acrossEdge = [Math.max(middle, card.right - size.width - 2 * GRID_STEP_PX), middle].flatMap((left) =>
    [2, -2, -6, -10, -14].map((down) => ({ left: clampLeft(left, width), top: card.bottom + down })),
  );
  const avoids = (boxes: readonly Box[]) => (at: BoxPosition) =>
    at.top + size.height < height && !boxes.some((box) => overlaps(padBox(boxAt(at, size), 2), box));
  // Covering the end of the card's data is better than seeming to belong to the node below it.
  const isOwnData = (box: Box): boolean =>
    isWithin(box, card) && box.top >= (label?.box.bottom ?? card.bottom);
  return (
    onOwnCard.find(avoids(taken)) ??
    acrossEdge.find(avoids(taken.filter((box) => !isOwnData(box)))) ??
    atBottom.find(avoids(taken)) ??
    placeBesideNode(places, name, size)
  );
}

/**
 * Shifts the button sideways off the replication arrows, if there is room, so that a click on a link does not
 * hit it.
 */
function shiftOffArrows(
  at: BoxPosition,
  size: Size,
  layout: Layout & Pick<PlacementLayout, 'shown'>,
): BoxPosition {
  const { arrows = [], positions, labels, shown = [], width } = layout;
  const isFree = (box: Box): boolean =>
    box.left > 0 &&
    box.right < width &&
    !arrows.some((dot) => touchesCircle(padBox(box, ARROW_GAP_PX), dot)) &&
    ![...positions.values()].some((position) => touchesCircle(padBox(box, GRID_STEP_PX), position)) &&
    ![...labels.values(), ...shown].some((other) => overlaps(box, other.box));
  const candidates =
    arrows.length > 0 ? [0, 16, -16, 32, -32, 48, -48].map((by) => ({ ...at, left: at.left + by })) : [];
  return candidates.find((place) => isFree(boxAt(place, size))) ?? at;
}

/**
 * Returns the top left corner for a suggested action's button of this size at the named node. In the Ring
 * view, returns null if every usable position is nearer to another node. The user can still find the action
 * in the node's menu.
 */
export function placePrompt(
  layout: Layout & Pick<PlacementLayout, 'shown'>,
  name: string,
  size: Size,
): BoxPosition | null {
  const card = layout.nodeTargets?.find((each) => each.name === name);
  if (card) return placeOnCard(layout, card.box, name, size);
  const beside = shiftOffArrows(placeBesideNode(layout, name, size), size, layout);
  const { geometry, positions, labels, shown = [] } = layout;
  const position = positions.get(name);
  if (!position) return beside;
  if (!geometry) return placeInRows(beside, layout, name, size);
  const { ring, ringInner, client, road, lane } = geometry;
  const touches = (box: Box, r: number): boolean => touchesCircle(box, { ...geometry, r });
  // The nearest nodes are tested first, since they rule out most positions.
  const others = [...positions.values()].toSorted((a, b) => distance(a, position) - distance(b, position));
  const isNearestToOwnNode = (at: BoxPosition): boolean => {
    const box = boxAt(at, size);
    const ownGap = gapToCircle(box, position);
    return others.every((other) => gapToCircle(box, other) >= ownGap);
  };
  if (!touches(boxAt(beside, size), ring) && isNearestToOwnNode(beside)) return beside;
  const isTiny = layout.height < TINY_STAGE_HEIGHT_PX; // it has no room for gaps
  const circles = [
    ...[...positions.values()].flatMap((each) =>
      nodeFootprint(each, positions.size < MIN_NODES_FOR_FEW_LABELS),
    ),
    ...(layout.arrows ?? []).map((dot) => ({ ...dot, r: dot.r + (isTiny ? 0 : ARROW_GAP_PX) })),
    addButtonOn(layout),
  ];
  const boxes = [...labels.values(), ...shown].map(({ box }) => (isTiny ? box : padBox(box, GRID_STEP_PX)));
  const isFree = (box: Box): boolean =>
    !touches(box, ring) &&
    !circles.some((circle) => touchesCircle(box, circle)) &&
    ![padBox(boxAround(position), GRID_STEP_PX), ...boxes].some((other) => overlaps(box, other));
  const distanceToNode = ({ left, top }: BoxPosition): number =>
    distance(position, { x: left + size.width / 2, y: top + size.height / 2 });
  const candidates = gridStepsUpTo(layout.height - size.height)
    .flatMap((top) => gridStepsUpTo(layout.width - size.width).map((left) => ({ left, top })))
    .map((at) => ({ at, far: distanceToNode(at) }))
    .toSorted((a, b) => a.far - b.far)
    .map(({ at }) => at);
  const findNearest = (accepts: (box: Box) => boolean): BoxPosition | undefined =>
    candidates.find((at) => isNearestToOwnNode(at) && accepts(boxAt(at, size)));
  const nodes = [...positions.values()].map((each) => padBox(boxAround(each), GRID_STEP_PX));
  /**
   * Finds a position that covers the ring, but stays outside radius `r`, since replies are shown inside the
   * ring.
   */
  const findOnRing = (r: number): BoxPosition | undefined =>
    findNearest((box) => !touches(box, r) && ![...nodes, ...boxes].some((other) => overlaps(box, other)));
  const gapToOwn = (at: BoxPosition): number => gapToCircle(boxAt(at, size), position);
  const findClosestFree = (): BoxPosition | undefined =>
    candidates
      .filter((at) => gapToOwn(at) <= 2 * size.height && isFree(boxAt(at, size)))
      .toSorted((a, b) => gapToOwn(a) - gapToOwn(b))[0];
  // Covering a bit of the track, or even of the ring, is better than seeming to belong to another node.
  return (
    findNearest((box) => !touches(box, road + lane + 2) && isFree(box)) ??
    findNearest(isFree) ??
    findOnRing(ringInner) ??
    findOnRing(client + GRID_STEP_PX) ??
    (isTiny ? findClosestFree() : undefined) ??
    (isNearestToOwnNode(beside) ? beside : null)
  );
}

/**
 * Nudges a button up or down until it covers no node or label, or returns undefined if a few steps do not
 * help. The position comes from the prerendered first screen, which is a scaled picture.
 */
export function nudgeOffLabels(
  { positions, labels, shown = [] }: PlacementLayout,
  { left, top }: BoxPosition,
  size: Size,
): BoxPosition | undefined {
  const words = [...labels.values(), ...shown];
  return [0, 1, -1, 2, -2, 3, 4, 5]
    .map((steps) => ({ left, top: top + steps * GRID_STEP_PX }))
    .filter((at) => ![...positions.values()].some((position) => touchesCircle(boxAt(at, size), position)))
    .find((at) => !words.some(({ box }) => overlaps(box, boxAt(at, size))));
}
