// Places the pill that shows the text of the latest reply. It searches inside the ring, for the free place
// nearest to the reply's arrow (ray).
// Boundary: pure; exchange.ts chooses the reply and its tone.
import { stepBadge, rayTones } from '../diagram/requestRays';
import {
  pointBetween,
  boxAround,
  distance,
  overlaps,
  slotNumberPositions,
  touchesCircle,
} from '../diagram/geometry';
import type { Box, Circle, RingGeometry, Point } from '../diagram/geometry';
import type { PillShape, RayShape } from '../diagram/shapes';
import type { StageTexts } from '../diagram/input';
import type { MeasureText, FontSizes } from '../diagram/fontSizes';
import type { RingLayout } from './shapes';

/** What is needed to place a shape in the ring: the layout, the texts, and the font metrics. */
export interface RingContext {
  readonly layout: RingLayout;
  readonly texts: StageTexts;
  readonly type: FontSizes;
  readonly measure: MeasureText;
  /**
   * The boxes of clients, labels and chips, which the pill and the step numbers of a redirect must not cover.
   */
  readonly taken?: readonly Box[];
  readonly covered?: Box | null;
}

const boxOf = ({ x, y }: Point, width: number, height: number): Box => ({
  left: x - width / 2,
  right: x + width / 2,
  top: y - height / 2,
  bottom: y + height / 2,
});

/** Returns the distance of a point from a ray, in px. */
function awayFrom({ from, to }: Pick<RayShape, 'from' | 'to'>, at: Point): number {
  const along =
    ((at.x - from.x) * (to.x - from.x) + (at.y - from.y) * (to.y - from.y)) / distance(from, to) ** 2;
  return distance(at, pointBetween(from, to, Math.min(1, Math.max(0, along))));
}

/** Returns how far a box reaches over the ring's inner edge, in px. */
function outsideOf({ left, right, top, bottom }: Box, { x, y, ringInner }: RingGeometry): number {
  const corner = Math.hypot(Math.max(x - left, right - x), Math.max(y - top, bottom - y));
  return Math.max(0, corner - ringInner + 2);
}

/** The number of places to try between the middle and the ring, in each direction. */
const places = 12;
/** The gap between the pill and the client, px. */
export const PILL_CLEARANCE_PX = 5;

/**
 * Returns the pill's padding in px. It is smaller on a small stage and with the large font of presentation
 * mode.
 */
const paddingOf = ({ mono, least }: FontSizes): number => mono * (least || mono <= 12 ? 0.35 : 0.85);

/**
 * Returns the best middle for a pill of this size, or null if there is no room. It never covers a node, a
 * chip, a button or one of the `marks`. It prefers to be inside the ring, on the ray, and clear of the slot
 * numbers.
 */
function spotFor(
  ray: RayShape,
  marks: readonly Circle[],
  width: number,
  height: number,
  { layout, type, taken = [], covered }: RingContext,
): Point | null {
  const { geometry, seats } = layout;
  const { ringInner, client } = geometry;
  const numbers = slotNumberPositions(geometry, type.mono).map((number) =>
    boxAround({ ...number, r: number.r * 0.8 }),
  );
  let best: Point | null = null;
  let least = Infinity;
  for (let place = 0; place < (2 * places + 1) ** 2; place++) {
    const column = (place % (2 * places + 1)) - places;
    const row = Math.floor(place / (2 * places + 1)) - places;
    const at = {
      x: geometry.x + (column * ringInner) / places,
      y: geometry.y + (row * ringInner) / places,
    };
    const box = boxOf(at, width, height);
    const outside = outsideOf(box, geometry);
    const cost =
      awayFrom(ray, at) +
      outside * (ray.step ? 1 : 2.5) + // far from its ray, a redirect would seem to come from another server
      numbers.filter((number) => overlaps(box, number)).length * 30 +
      Math.abs(distance(at, geometry) - (client + ringInner) / 2) * 0.4;
    if (cost >= least || [...seats.values(), ...marks].some((each) => touchesCircle(box, each))) continue;
    if (taken.some((other) => overlaps(box, other)) || (covered && overlaps(box, covered))) continue;
    [best, least] = [at, cost];
  }
  return best;
}

/** Returns circles that cover the rays of a redirect and their step numbers, for collision tests. */
const marksOf = (rays: readonly RayShape[], type: FontSizes): Circle[] =>
  rays.flatMap((ray) => {
    if (!ray.step) return [];
    const dots = Array.from({ length: 13 }, (_, at) => ({
      ...pointBetween(ray.from, ray.to, at / 12),
      r: 7,
    }));
    return [stepBadge(ray, type), ...dots];
  });

/**
 * Returns the pill for the first wording that fits, or null if none does. A reply is left out rather than
 * truncated; its ray still has its colour.
 */
export function placeReplyPill(
  wordings: readonly (readonly string[])[],
  ray: RayShape,
  rays: readonly RayShape[],
  drawn: RingContext,
): PillShape | null {
  const { layout, type, measure } = drawn;
  const { ringInner, client } = layout.geometry;
  const tone = rayTones[ray.kind];
  const padding = paddingOf(type);
  const marks = marksOf(rays, type);
  const isRedirect = tone === 'redirected' || ray.kind === 'lookup';
  // In a ring this small, one line covers the slots. Only a redirect is worth that.
  if (!isRedirect && ringInner - client < type.mono * 1.3 + padding + PILL_CLEARANCE_PX) return null;
  for (const lines of wordings) {
    const letters = Math.max(...lines.map((line) => measure(line, 'mono', type.mono)));
    if (letters > ringInner * (isRedirect ? 2.2 : 1.6) || lines.some((line) => line.endsWith('…'))) continue;
    const width = letters + type.mono + padding;
    const height = type.mono * 1.3 * lines.length + padding;
    const at = spotFor(ray, marks, width, height, drawn);
    if (at) return { key: ray.key, tone, lines, ...at, width, height };
  }
  return null;
}
