// Everything that the stage shows of a client: its command, its request and the answer as rays, and the key's slot.
// Boundary: pure.
import { isClientName, isTrafficName } from '../../engine/names';
import { cutTest, isCutFromClients } from '../diagram/cuts';
import { answeredHop, isMuted, isOutward, raysAlong, stepBadge, wordingsOf } from '../diagram/exchange';
import { fenceRadius, slotAngle, touchesCircle, towards } from '../diagram/geometry';
import type { RayShape } from '../diagram/shapes';
import type { Exchange, StageInput } from '../diagram/stage';
import { centreOf } from './centre';
import { pillOf } from './pill';
import type { Drawn } from './pill';
import type { RingScene } from './shapes';

type ClientShapes = Pick<RingScene, 'rays' | 'pills' | 'mark' | 'centre'>;

type World = Pick<StageInput, 'nodes' | 'texts' | 'cuts' | 'subject'>;

/** `quiet`: the rays have been seen, or would disturb a vote. */
export function clientShapes(
  exchange: Exchange | null,
  quiet: boolean,
  drawn: Drawn,
  world: World,
): ClientShapes {
  const rays =
    exchange && !quiet ? raysOf(exchange, drawn, world).map((ray) => withFreeStep(ray, drawn)) : [];
  // A terminal or a node's own redis-cli is not in the middle: its command has crossed no cut on the way from there.
  const isInMiddle = exchange && (isClientName(exchange.client) || isTrafficName(exchange.client));
  const shown = rays.filter(({ server }) => isInMiddle || !isCutFromClients(server, world.cuts));
  if (!exchange || isMuted(exchange, world)) {
    const last = shown.slice(-1).map((ray) => ({ ...ray, past: true, step: undefined }));
    return { rays: last, pills: [], mark: null, centre: centreOf(null, drawn) };
  }
  const said = answeredHop(exchange);
  const ray = said && rays.findLast(({ server, kind }) => server === said.to && !isOutward(kind));
  const pill = ray && pillOf(wordingsOf(said, world), ray, rays, drawn);
  return {
    rays: shown,
    pills: pill ? [pill] : [],
    mark: exchange.slot === null ? null : { key: exchange.key ?? '', angle: slotAngle(exchange.slot + 0.5) },
    centre: centreOf(exchange, drawn),
  };
}

/** Moves the number along its ray, or leaves it out rather than hide a word. */
function withFreeStep(ray: RayShape, { type, taken = [] }: Drawn): RayShape {
  const moved = ray.step ? [0.5, 0.3, 0.7, 0.15, 0.85, 0, 1].map((stepAt) => ({ ...ray, stepAt })) : [];
  return (
    moved.find((each) => !taken.some((box) => touchesCircle(box, stepBadge(each, type)))) ?? {
      ...ray,
      step: undefined,
    }
  );
}

function raysOf(exchange: Exchange, drawn: Drawn, { cuts }: World): RayShape[] {
  const { geometry, seats } = drawn.layout;
  const last = exchange.hops.at(-1);
  const swallowedAt = last?.answer === '' && cutTest(cuts)(exchange.client, last.to) && seats.get(last.to);
  return raysAlong(exchange, (server) => {
    const seat = seats.get(server);
    return seat && [towards(geometry, seat, geometry.client + 5), towards(seat, geometry, seat.r + 5)];
  }).map((ray, at, all) =>
    swallowedAt && at === all.length - 1
      ? { ...ray, to: towards(geometry, swallowedAt, fenceRadius(geometry) - 3) }
      : ray,
  );
}
