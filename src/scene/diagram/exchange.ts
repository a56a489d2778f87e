// The client's request as rays: out to the node that it asks, and back on the same ray, with the last answer in the one pill.
// Boundary: pure; one exchange in, shapes out. showcase.ts decides how much of it is shown.
import { isClientName, isTrafficName } from '../../engine/names';
import { cutTest, isCutFromClients } from './cuts';
import { fenceRadius, towards } from './geometry';
import type { Point } from './geometry';
import { straight } from './paths';
import { pillOf } from './pill';
import type { Drawn } from './pill';
import type { PillShape, RayKind, RayShape, Tone } from './shapes';
import type { Cut, Exchange, Hop } from './stage';

interface Rays {
  readonly rays: RayShape[];
  /** One at most. */
  readonly pills: PillShape[];
}

export const toneOf: Readonly<Record<RayKind, Tone>> = {
  request: 'quiet',
  again: 'agreed',
  answer: 'agreed',
  stale: 'suspected',
  moved: 'redirected',
  ask: 'redirected',
  error: 'failed',
  lost: 'failed',
};

/** A redirect shows both directions; any other hop only the latest. */
function kindsOf({ how }: Hop, isSentOn: boolean): readonly RayKind[] {
  switch (how) {
    case 'waiting':
      return [isSentOn ? 'again' : 'request'];
    case 'ok':
      return ['answer'];
    case 'stale':
      return ['stale'];
    case 'moved':
    case 'ask':
      return ['request', how];
    case 'error':
      return ['error'];
    case 'timeout':
    case 'refused':
    case 'disconnected':
      return ['lost'];
  }
}

/** A SHUTDOWN that works has no answer: the server closes the connection. */
export const isShutDown = ({ text, hops }: Pick<Exchange, 'text' | 'hops'>): boolean =>
  /^SHUTDOWN\b/i.test(text) && hops.at(-1)?.how === 'disconnected';

const isOutward = (kind: RayKind) => kind === 'request' || kind === 'again' || kind === 'lost';
const isSentOn = (hop: Hop | undefined) => hop?.how === 'moved' || hop?.how === 'ask';

/** The distance between two rays of one node, px. */
const aside = 5;

/** The last two nodes that were asked: the one that redirected, and the one that answered. */
const shownHops = ({ hops }: Exchange) => (isSentOn(hops.at(-2)) ? hops.slice(-2) : hops.slice(-1));

/** The hop whose answer is in the pill. */
export const answeredHop = (exchange: Exchange): Hop | undefined =>
  shownHops(exchange).findLast(({ answer }) => answer !== '');

/** `lineTo` gives the line from the client to a server, if that is on the stage. */
export function raysAlong(
  exchange: Exchange,
  lineTo: (server: string) => readonly [Point, Point] | undefined,
): RayShape[] {
  const shown = shownHops(exchange);
  return shown.flatMap((hop, index) => {
    const line = lineTo(hop.to);
    if (!line) return [];
    const kinds = isShutDown(exchange) ? (['request'] as const) : kindsOf(hop, index > 0);
    return kinds.map((kind) => {
      const [start, end] = isOutward(kind) ? line : [line[1], line[0]];
      const [from = start, to = end] = straight(start, end, kinds.length > 1 ? aside : 0).points;
      const key = `${exchange.client}#${exchange.number} ${hop.to} ${hop.askedAt} ${isOutward(kind) ? 'there' : 'back'}`;
      const past = index < shown.length - 1 && shown.at(-1)?.how === 'ok';
      return { key, kind, server: hop.to, past, from, to };
    });
  });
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
