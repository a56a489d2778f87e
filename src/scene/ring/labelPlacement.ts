// Places the ring's labels by priority, with a search for free room around each node. Each label first gets
// room for its shortest wording, and then grows into what is left.
// Boundary: pure; boxes only, and it moves nothing but labels.
import { TURN, distance, gapToCircle, padBox, polarPoint } from '../diagram/geometry';
import type { Box, Circle } from '../diagram/geometry';
import { labelGapFor, alignLabelToNode } from '../diagram/labels';
import type { TextAnchor } from '../diagram/labels';
import { anchoredBox, isBoxFree } from './labelReservation';
import type { RingObstacles } from './labelReservation';
import { ARROW_DOT_RADIUS_PX, obstaclesAfterLabels } from './layout';
import type { Size as BoxSize } from './freeBoxSearch';
import type { RingLayout } from './shapes';

interface Size extends BoxSize {
  /** The height of the value chip below the label's lines. */
  readonly chipHeight?: number;
}

export interface LabelClaim extends Circle {
  readonly name: string;
  /**
   * The label's priority. A `subject` label may even cover the ring. A `needed` label gets room before any
   * label grows.
   */
  readonly need: 'subject' | 'needed' | 'wanted';
  /** The size of each of the label's wordings, fullest first. */
  readonly sizes: readonly (Size & { readonly isTight: boolean; readonly isLastResort: boolean })[];
}

interface Place {
  readonly anchor: TextAnchor;
  readonly box: Box;
}

export interface PlacedRingLabel extends Place {
  /** The index of the label's chosen wording in `LabelClaim.sizes`. */
  readonly wording: number;
}

type Places = ReadonlyMap<string, PlacedRingLabel>;

interface Round {
  /** The labels to place, highest priority first. */
  readonly claims: readonly LabelClaim[];
  /** The boxes that labels must avoid. */
  readonly fixed: readonly Box[];
}

/** Returns the maximum label width in px. A label across much of a small stage seems to belong to no node. */
const widestOn = ({ width }: RingLayout): number => Math.max(width / 3, Math.min(125, width * 0.55));

/**
 * The directions from a node in which a label is tried, in 24ths of a turn: to its side first, then more and
 * more above and below it.
 */
const STEPS = [6, 5, 7, 4, 8, 12, 0, 3, 9, 2, 10, 1, 11];
/** The distance of a label from the stage's edge, in px. */
const MARGIN = 4.5;
/** The minimum distance between two labels, in px. */
const APART = 3;
/**
 * The distances from its node at which a label is tried, in px beyond the usual gap. Further away, it would
 * seem to belong to no node.
 */
const NEAR = [-5, 3, 12];
/** The distance (px) beyond which a node cannot be in a label's way. */
const SIGHT = 480;

const within = (at: number, size: number, end: number): number =>
  Math.min(Math.max(at, MARGIN + size / 2), end - MARGIN - size / 2);

/**
 * Yields candidate places for a label around a node, on the outer side first. A place that would leave the
 * stage is pushed back.
 */
function* placesAround(node: Circle, size: Size, layout: RingLayout): Generator<Place> {
  const outward = node.x > layout.geometry.x - 1 ? 1 : -1;
  for (const gap of NEAR)
    for (const side of [outward, -outward])
      for (const step of STEPS) {
        const away = node.r + labelGapFor(node.r) + gap;
        const at = polarPoint(node, (side * step * TURN) / 24, away);
        const down = Math.max(-1, Math.min(1, (1.5 * (at.y - node.y)) / away));
        const x = within(at.x + (step % 12 === 0 ? 0 : (side * size.width) / 2), size.width, layout.width);
        const y = within(at.y + down * (size.height / 2 - 3), size.height, layout.height);
        const anchor = Math.abs(x - node.x) < size.width / 2 ? 'middle' : x > node.x ? 'start' : 'end';
        yield { anchor, box: anchoredBox('middle', { x, y }, size) };
      }
}

/** A search that returns a place for a label of this size that avoids the `taken` boxes, or null. */
type Search = (size: Size, taken: readonly Box[]) => Place | null;

/**
 * Returns the searches for one label: in its reserved box, around its node, and as last resorts over links
 * and over the ring. None puts it nearer to another node.
 */
function searchesFor(claim: LabelClaim, all: RingObstacles, layout: RingLayout) {
  const { geometry, labels, seats } = layout;
  const isInSight = (circle: Circle): boolean => distance(circle, claim) < SIGHT;
  const outside = { ...all, circles: [claim, ...all.circles.filter(isInSight)] };
  // In a crowd, each label has the name of its node.
  const rivals =
    layout.detail === 'labels' ? [...seats.values()].filter(({ name }) => name !== claim.name) : [];
  const body = seats.get(claim.name) ?? claim;
  const isNearest = (box: Box): boolean =>
    rivals.every((seat) => gapToCircle(box, seat) > gapToCircle(box, body) + APART);
  const isOwn = (box: Box, { chipHeight = 0 }: Size): boolean =>
    isNearest(box) && isNearest({ ...box, bottom: box.bottom - chipHeight });
  const around =
    (area: RingObstacles): Search =>
    (size, taken) => {
      for (const place of placesAround(claim, size, layout)) {
        const { box } = place;
        if (isBoxFree(box, taken, area) && isOwn(box, size)) return place;
      }
      return null;
    };
  const atHome: Search = (size, taken) => {
    const home = labels.get(claim.name);
    if (!home) return null;
    const isTall = size.height > home.box.bottom - home.box.top + 1;
    const { anchor, x, y } = alignLabelToNode(home, claim, size);
    const box = anchoredBox(anchor, { x, y: isTall ? home.y : y }, size);
    const isNear = home.lines > 1 || gapToCircle(box, claim) < 2 * labelGapFor(claim.r);
    return isNear && isOwn(box, size) && isBoxFree(box, taken, outside) ? { anchor, box } : null;
  };
  const onTrack = { ...outside, disc: { ...all.disc, r: geometry.ring + APART } };
  const onArrows = { ...onTrack, circles: outside.circles.filter(({ r }) => r !== ARROW_DOT_RADIUS_PX) };
  const onRing = { ...onArrows, disc: { ...all.disc, r: geometry.client + APART } };
  return {
    atHome,
    outwards: around({ ...outside, disc: { ...all.disc, r: geometry.nodes } }),
    usual: [atHome, around(outside), around(onTrack)],
    forced: [around(onArrows), around(onRing)],
  };
}

/** Returns the indexes and sizes of the wordings that have all details, shortest first. */
const completeSizes = ({ sizes }: LabelClaim) =>
  [...sizes.entries()].toReversed().filter(([, { isLastResort }]) => !isLastResort);

function placeAll({ claims, fixed }: Round, layout: RingLayout): Places {
  const placed = new Map<string, PlacedRingLabel>();
  const surroundings = obstaclesAfterLabels(layout);
  const all = claims.map((claim) => ({ ...claim, ...searchesFor(claim, surroundings, layout) }));
  type One = (typeof all)[number];
  const put = (
    { name }: One,
    sizes: readonly (readonly [number, Size])[],
    searches: readonly Search[],
  ): boolean => {
    const taken = [...placed].flatMap(([other, { box }]) => (other === name ? [] : padBox(box, APART)));
    taken.push(...fixed);
    return sizes.some(([wording, size]) =>
      searches.some((search) => {
        const place = search(size, taken);
        if (place) placed.set(name, { ...place, wording });
        return place !== null;
      }),
    );
  };
  const reserve = (one: One): void => {
    const shortest = [...one.sizes.entries()].toReversed();
    const complete = completeSizes(one);
    if (put(one, complete, one.usual)) return;
    if (complete.length < shortest.length && one.forced.some((search) => put(one, complete, [search])))
      return;
    if (put(one, shortest, one.usual)) return;
    const resorts = one.need === 'subject' ? one.forced : one.forced.slice(0, one.need === 'needed' ? 1 : 0);
    resorts.some((search) => put(one, shortest, [search]));
  };
  const grow = (one: One): void => {
    const now = placed.get(one.name);
    if (!now) return;
    const fullest = [...one.sizes.entries()].filter(([, { width }]) => width <= widestOn(layout));
    const whole = fullest.filter(([, { isTight }]) => !isTight);
    // A label would jump about if it left its place for each longer wording.
    const stays = layout.labels.get(one.name)?.lines === 2;
    if (put(one, whole, stays ? [one.atHome] : [one.atHome, one.outwards])) return;
    put(
      one,
      fullest.filter(([at]) => at < now.wording),
      one.usual,
    );
  };
  const those = (...needs: LabelClaim['need'][]): One[] => all.filter(({ need }) => needs.includes(need));
  // One label may take the only good place of its neighbour's.
  const fitsInTurn = (order: readonly One[]): boolean => {
    placed.clear();
    return order.every((one) => put(one, completeSizes(one), one.usual));
  };
  if (![those('subject'), those('subject').toReversed()].some(fitsInTurn)) {
    placed.clear();
    those('subject').forEach(reserve);
  }
  those('needed').forEach(reserve);
  those('subject').forEach(grow);
  those('wanted').forEach(reserve);
  those('needed', 'wanted').forEach(grow);
  return placed;
}

/** A cache of placements for each layout. From one frame to the next, mostly just digits change. */
const placementCache = new WeakMap<RingLayout, Map<string, Places>>();
const MAX_CACHED_PLACEMENTS = 16;

export function placeRingLabels(round: Round, layout: RingLayout): Places {
  const key = JSON.stringify(round);
  const known = placementCache.get(layout) ?? new Map<string, Places>();
  const places = known.get(key) ?? placeAll(round, layout);
  if (known.size > MAX_CACHED_PLACEMENTS) known.clear();
  placementCache.set(layout, known.set(key, places));
  return places;
}
