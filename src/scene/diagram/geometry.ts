// Geometry helpers: points, circles, boxes, the angles of slots, and SVG paths. Angles are radians clockwise
// from the top.
// Boundary: numbers only, no nodes.

export const SLOTS = 16384;
export const TURN = 2 * Math.PI;

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Circle extends Point {
  readonly r: number;
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** The centre and the radii of the ring view, px. */
export interface RingGeometry extends Point {
  /** The radius of the slot ring's outer edge. */
  readonly ring: number;
  /** The radius of the slot ring's inner edge. */
  readonly ringInner: number;
  /** The radius of the circular track on which the messages of the cluster bus run. */
  readonly road: number;
  /** Half the width of that track. */
  readonly lane: number;
  /** The radius of the circle on which the nodes are placed. */
  readonly nodes: number;
  readonly masterRadius: number;
  readonly replicaRadius: number;
  readonly client: number;
}

/** Returns the radius at which a cut between the client and a server is drawn. */
export const fenceRadius = ({ client, ringInner }: RingGeometry): number =>
  client + (ringInner - client) * 0.45;

export const slotAngle = (slot: number) => (slot / SLOTS) * TURN;

export const polarPoint = (centre: Point, angle: number, radius: number): Point => ({
  x: centre.x + Math.sin(angle) * radius,
  y: centre.y - Math.cos(angle) * radius,
});

/** Normalizes an angle to the range from 0 to 2π. */
export const normalizeAngle = (angle: number) => ((angle % TURN) + TURN) % TURN;

/** Returns the shortest signed rotation from angle a to angle b, -π … π. */
export function turnTo(a: number, b: number): number {
  const turn = normalizeAngle(b - a);
  return turn > Math.PI ? turn - TURN : turn;
}

export const distance = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y);

export const pointBetween = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

/** Returns the point at the distance `length` from a, in the direction of b. */
export function pointTowards(a: Point, b: Point, length: number): Point {
  const total = distance(a, b) || 1;
  return pointBetween(a, b, length / total);
}

export const overlaps = (a: Box, b: Box) =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

export const padBox = (box: Box, padding: number): Box => ({
  left: box.left - padding,
  top: box.top - padding,
  right: box.right + padding,
  bottom: box.bottom + padding,
});

export const boxAround = ({ x, y, r }: Circle): Box => ({
  left: x - r,
  top: y - r,
  right: x + r,
  bottom: y + r,
});

export const centredBox = ({ x, y }: Point, width: number, height: number): Box => ({
  left: x - width / 2,
  right: x + width / 2,
  top: y - height / 2,
  bottom: y + height / 2,
});

export const centreOf = ({ left, right, top, bottom }: Box): Point => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
});

/** Returns the smallest box that encloses both. */
export const unionBox = (a: Box, b: Box): Box => ({
  left: Math.min(a.left, b.left),
  right: Math.max(a.right, b.right),
  top: Math.min(a.top, b.top),
  bottom: Math.max(a.bottom, b.bottom),
});

export function touchesCircle(box: Box, { x, y, r }: Circle): boolean {
  const dx = Math.max(box.left - x, 0, x - box.right);
  const dy = Math.max(box.top - y, 0, y - box.bottom);
  return dx * dx + dy * dy < r * r;
}

export const roundToTenth = (value: number) => Math.round(value * 10) / 10;

/** Returns the SVG path data of a polyline through the points. */
export const pathThrough = (points: readonly Point[]) =>
  points.map(({ x, y }, index) => `${index === 0 ? 'M' : 'L'}${roundToTenth(x)},${roundToTenth(y)}`).join('');

/**
 * Returns the SVG path data of a ring sector around the origin. Angles are clockwise from the top, and radii
 * are px.
 */
export function ringSlice(
  { from, to }: { readonly from: number; readonly to: number },
  inner: number,
  outer: number,
): string {
  if (to - from > 2 * Math.PI - 1e-6) return `${circlePathData(outer, 1)}${circlePathData(inner, 0)}`;
  const large = to - from > Math.PI ? 1 : 0;
  const at = (angle: number, r: number): string =>
    `${roundToThousandth(r * Math.sin(angle))},${roundToThousandth(-r * Math.cos(angle))}`;
  return (
    `M${at(from, outer)}A${roundToThousandth(outer)},${roundToThousandth(outer)},0,${large},1,${at(to, outer)}` +
    `L${at(to, inner)}A${roundToThousandth(inner)},${roundToThousandth(inner)},0,${large},0,${at(from, inner)}Z`
  );
}

/**
 * Returns a circle's path as two half circles, since one arc cannot end where it began. With the opposite
 * `sweep`, an inner circle becomes a hole.
 */
const circlePathData = (r: number, sweep: 0 | 1): string =>
  `M0,${roundToThousandth(-r)}A${roundToThousandth(r)},${roundToThousandth(r)},0,1,${sweep},0,${roundToThousandth(r)}A${roundToThousandth(r)},${roundToThousandth(r)},0,1,${sweep},0,${roundToThousandth(-r)}Z`;

const roundToThousandth = (value: number): number => Math.round(value * 1000) / 1000;

/** Returns the distance between a box and a circle, px. It is negative if they overlap. */
export const gapToCircle = ({ left, right, top, bottom }: Box, { x, y, r }: Circle): number =>
  distance({ x, y }, { x: Math.min(Math.max(x, left), right), y: Math.min(Math.max(y, top), bottom) }) - r;

/**
 * Returns the SVG path of the pin that marks a key's slot: a line across the ring, with a round head outside.
 */
export function pinPath(geometry: RingGeometry, angle: number): string {
  const [from, to] = [geometry.ringInner - 4, geometry.ring + 7].map((r) => {
    const { x, y } = polarPoint(geometry, angle, r);
    return `${x.toFixed(1)},${y.toFixed(1)}`;
  });
  return `M${from}L${to}m-2,0a2,2 0 1 0 4,0a2,2 0 1 0 -4,0`;
}

/** Returns the SVG path of a file icon: a sheet with a folded corner. */
export const fileIconPath = ({ left, right, top, bottom }: Box, fold: number): string =>
  `M${roundToTenth(left)},${roundToTenth(top)}H${roundToTenth(right - fold)}L${roundToTenth(right)},${roundToTenth(top + fold)}V${roundToTenth(bottom)}H${roundToTenth(left)}Z`;

/** Returns the SVG path of a box with round corners. */
export function roundedBoxPath(box: Box, radius: number): string {
  const [width, height] = [box.right - box.left, box.bottom - box.top];
  const r = roundToTenth(Math.min(radius, width / 2, height / 2));
  const [across, down] = [roundToTenth(width - 2 * r), roundToTenth(height - 2 * r)];
  const corner = (x: number, y: number): string => `a${r},${r} 0 0 1 ${x},${y}`;
  return `M${roundToTenth(box.left + r)},${roundToTenth(box.top)}h${across}${corner(r, r)}v${down}${corner(-r, r)}h${-across}${corner(-r, -r)}v${-down}${corner(r, -r)}Z`;
}

export const clamp = (min: number, value: number, max: number): number => Math.max(min, Math.min(value, max));
