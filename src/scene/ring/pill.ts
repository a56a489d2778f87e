// The last answer's text in the one pill: inside the ring, on its ray or as near to it as possible.
// Boundary: pure; exchange.ts chooses the answer and its tone.
import { wordingsOf } from '../diagram/exchange';
import { between, boxAround, distance, overlaps, ringNumbers, touchesCircle } from '../diagram/geometry';
import type { Box, Geometry, Point } from '../diagram/geometry';
import type { PillShape, RayShape } from '../diagram/shapes';
import type { Hop, StageTexts } from '../diagram/stage';
import { shortened } from '../diagram/type';
import type { Measure, TypeScale } from '../diagram/type';
import type { RingLayout } from './shapes';

export interface Drawn {
  readonly layout: RingLayout;
  readonly texts: StageTexts;
  readonly type: TypeScale;
  readonly measure: Measure;
  /** The values of the followed key, which the pill leaves in sight. */
  readonly chips?: readonly { readonly box: Box }[];
  readonly covered?: Box | null;
}

const boxOf = ({ x, y }: Point, width: number, height: number): Box => ({
  left: x - width / 2,
  right: x + width / 2,
  top: y - height / 2,
  bottom: y + height / 2,
});

/** The distance of a place from the ray, px. */
function awayFrom({ from, to }: Pick<RayShape, 'from' | 'to'>, at: Point): number {
  const along =
    ((at.x - from.x) * (to.x - from.x) + (at.y - from.y) * (to.y - from.y)) / distance(from, to) ** 2;
  return distance(at, between(from, to, Math.min(1, Math.max(0, along))));
}

/** How far a box reaches over the ring's inner edge, px. */
function outsideOf({ left, right, top, bottom }: Box, { x, y, ringInner }: Geometry): number {
  const corner = Math.hypot(Math.max(x - left, right - x), Math.max(y - top, bottom - y));
  return Math.max(0, corner - ringInner + 2);
}

/** The number of places to try between the middle and the ring, in each direction. */
const places = 12;
/** So much over the edge cannot be seen, px. */
const overEdge = 6;
/** The gap between the pill and the client, px. */
const clearance = 5;

/** The large letters of a slide leave less room for padding. */
const heightOf = (lines: number, { mono, least }: TypeScale): number =>
  mono * ((least ? 0.25 : 0.85) + 1.3 * lines);

interface Spot {
  readonly at: Point;
  readonly outside: number;
}

/** Never over the client, a node, a chip or a button; if possible inside the ring, on the ray, and clear of the ring's numbers. */
function spotFor(
  ray: RayShape,
  width: number,
  height: number,
  { layout, type, chips = [], covered }: Drawn,
): Spot | null {
  const { geometry, seats } = layout;
  const { ringInner, client } = geometry;
  const numbers = ringNumbers(geometry, type.mono).map((number) =>
    boxAround({ ...number, r: number.r * 0.8 }),
  );
  let best: Spot | null = null;
  let least = Infinity;
  for (let place = 0; place < (2 * places + 1) ** 2; place++) {
    const column = (place % (2 * places + 1)) - places;
    const row = Math.floor(place / (2 * places + 1)) - places;
    const at = {
      x: geometry.x + (column * ringInner) / places,
      y: geometry.y + (row * ringInner) / places,
    };
    const box = boxOf(at, width, height);
    if (touchesCircle(box, { ...geometry, r: client + clearance })) continue;
    const outside = outsideOf(box, geometry);
    const cost =
      awayFrom(ray, at) +
      outside * 2.5 +
      numbers.filter((number) => overlaps(box, number)).length * 30 +
      Math.abs(distance(at, geometry) - (client + ringInner) / 2) * 0.4;
    if (cost >= least || [...seats.values()].some((seat) => touchesCircle(box, seat))) continue;
    if (chips.some((chip) => overlaps(box, chip.box)) || (covered && overlaps(box, covered))) continue;
    [best, least] = [{ at, outside }, cost];
  }
  return best;
}

export function pillOf(hop: Hop, ray: RayShape & Pick<PillShape, 'tone'>, drawn: Drawn): PillShape | null {
  const { layout, type, measure } = drawn;
  const { ringInner, client } = layout.geometry;
  // In so small a ring one line would cover the slots. The ray still has the answer's colour.
  if (ringInner - client < heightOf(1, type) + clearance) return null;
  const widest = ringInner * 1.4;
  let pill: PillShape | null = null;
  for (const wording of wordingsOf(hop)) {
    const lines = wording.map((line) => shortened(line, widest, 'mono', type.mono, measure));
    const width = Math.max(...lines.map((line) => measure(line, 'mono', type.mono))) + type.mono * 1.9;
    const height = heightOf(lines.length, type);
    const spot = spotFor(ray, width, height, drawn);
    if (spot) pill = { key: ray.key, tone: ray.tone, lines, ...spot.at, width, height };
    if (spot && spot.outside <= overEdge && lines.join() === wording.join()) break;
  }
  return pill;
}
