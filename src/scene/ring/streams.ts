// Computes the course of the animated stream of requests in the ring: from the clients in the middle, across
// the slots, to a server. Pure.
import { isTrafficName } from '../../engine/names.ts';
import { centreOf, distance, fenceRadius, pointTowards } from '../diagram/geometry.ts';
import { measurePath, pathLength } from '../diagram/paths.ts';
import type { StreamCourse } from '../signs/traffic.ts';
import type { RingScene } from './shapes.ts';

/** Returns the course of the requests to a server, or null if that server is not shown. */
export function ringStreamTo(server: string, { layout, walls, clients }: RingScene): StreamCourse | null {
  const { geometry, positions } = layout;
  const position = positions.get(server);
  if (!position) return null;
  const { ring, ringInner, masterRadius } = geometry;
  const card = clients.find(({ names }) => names.some(isTrafficName))?.box;
  // The band is straight, so it begins under the clients' card.
  const start = card ? centreOf(card) : geometry;
  const path = measurePath([start, pointTowards(position, start, position.r)]);
  const shareAt = (radius: number): number =>
    1 - (distance(geometry, position) - position.r - radius) / pathLength(path);
  const isFenced = walls.some(({ kind, names }) => kind === 'fence' && names.includes(server));
  return {
    path,
    width: masterRadius * 0.9,
    stop: shareAt(isFenced ? fenceRadius(geometry) - masterRadius * 0.4 : 0.9 * ringInner),
    failsAt: (shareAt(ring) + 1) / 2,
    mostRate: ring * 0.7,
    overSlots: [shareAt(ringInner), shareAt(ring)],
  };
}
