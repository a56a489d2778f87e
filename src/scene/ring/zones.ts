// A pale area behind the nodes of each zone. Pure. Where a zone's nodes do not sit side by side, labels and tags tell it alone.
import { TURN, normal, polar } from '../diagram/geometry';
import type { StageInput } from '../diagram/stage';
import type { RingLayout, ZoneShape } from './shapes';

const STEP = TURN / 120;
/** In radii of a master. */
const WIDTH = 2.6;

export function zoneShapes({ nodes }: StageInput, layout: RingLayout): readonly ZoneShape[] {
  const { seats, geometry, detail } = layout;
  const width = geometry.masterRadius * WIDTH;
  const within = (at: number, end: number): number => Math.min(Math.max(at, width / 2), end - width / 2);
  const placed = nodes
    .flatMap(({ name, zone }) => {
      const seat = seats.get(name);
      return seat ? [{ zone, angle: normal(seat.angle) }] : [];
    })
    .toSorted((a, b) => a.angle - b.angle);
  const firsts = placed.filter(({ zone }, i) => zone !== null && zone !== placed.at(i - 1)?.zone);
  if (detail !== 'labels' || new Set(firsts.map(({ zone }) => zone)).size < firsts.length) return [];
  return firsts.map(({ zone, angle }) => {
    const span = Math.max(...placed.flatMap((one) => (one.zone === zone ? normal(one.angle - angle) : [])));
    const steps = Math.ceil(span / STEP) || 1;
    const points = Array.from({ length: steps + 1 }, (_, i) =>
      polar(geometry, angle + (span * i) / steps, geometry.nodes),
    ).map(({ x, y }) => ({ x: within(x, layout.width), y: within(y, layout.height) }));
    return { zone: zone ?? '', points, width };
  });
}
