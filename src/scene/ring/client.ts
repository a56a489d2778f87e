// Everything that the stage shows of a client: its command, its request and the answer as rays, and the key's slot.
// Boundary: pure.
import { isClientName, isTrafficName } from '../../engine/names';
import { cutTest, isCutFromClients } from '../diagram/cuts';
import { answeredHop, isOutward, raysAlong, toneOf } from '../diagram/exchange';
import { fenceRadius, slotAngle, towards } from '../diagram/geometry';
import type { PillShape, RayShape } from '../diagram/shapes';
import type { Cut, Exchange } from '../diagram/stage';
import { centreOf } from './centre';
import { pillOf } from './pill';
import type { Drawn } from './pill';
import type { RingScene } from './shapes';

type ClientShapes = Pick<RingScene, 'rays' | 'pills' | 'mark' | 'centre'>;

/** `quiet`: only the command stays, because something else is more important now. */
export const clientShapes = (
  exchange: Exchange | null,
  quiet: boolean,
  drawn: Drawn,
  cuts: readonly Cut[] = [],
): ClientShapes => ({
  ...raysOf(quiet ? null : exchange, drawn, cuts),
  mark: exchange?.slot == null ? null : { key: exchange.key ?? '', angle: slotAngle(exchange.slot + 0.5) },
  centre: centreOf(exchange, drawn),
});

interface Rays {
  readonly rays: RayShape[];
  /** One at most. */
  readonly pills: PillShape[];
}

export function raysOf(exchange: Exchange | null, drawn: Drawn, cuts: readonly Cut[]): Rays {
  if (!exchange) return { rays: [], pills: [] };
  const { geometry, seats } = drawn.layout;
  const last = exchange.hops.at(-1);
  const swallowedAt = last?.answer === '' && cutTest(cuts)(exchange.client, last.to) && seats.get(last.to);
  const rays = raysAlong(exchange, (server) => {
    const seat = seats.get(server);
    return seat && [towards(geometry, seat, geometry.client + 5), towards(seat, geometry, seat.r + 5)];
  }).map((ray, at, all) =>
    swallowedAt && at === all.length - 1
      ? { ...ray, to: towards(geometry, swallowedAt, fenceRadius(geometry) - 3) }
      : ray,
  );
  const said = answeredHop(exchange);
  const ray = said && rays.findLast(({ server, kind }) => server === said.to && !isOutward(kind));
  const pill = ray && pillOf(said, { ...ray, tone: toneOf[ray.kind] }, drawn);
  // A terminal or a node's own redis-cli is not in the middle: its command has crossed no cut on the way from there.
  const isInMiddle = isClientName(exchange.client) || isTrafficName(exchange.client);
  return {
    rays: rays.filter(({ server }) => isInMiddle || !isCutFromClients(server, cuts)),
    pills: pill ? [pill] : [],
  };
}
