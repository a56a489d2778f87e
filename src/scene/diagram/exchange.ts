// The client's request as rays: out to the node that it asks, and back on the same ray, with the last answer in the one pill.
// Boundary: pure; one exchange in, shapes out. showcase.ts decides how much of it is shown.
import { isClientName, isTrafficName } from '../../engine/names';
import { cutTest, isCutFromClients } from './cuts';
import { fenceRadius, towards } from './geometry';
import type { Layout } from './layout';
import { straight } from './paths';
import { pillOf } from './pill';
import type { Drawn } from './pill';
import type { Seat } from './seating';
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

function rayOf(
  kind: RayKind,
  seat: Seat,
  { geometry }: Layout,
  shift: number,
): Pick<RayShape, 'from' | 'to'> {
  const inner = towards(geometry, seat, geometry.client + 5);
  const outer = towards(seat, geometry, seat.r + 5);
  const { points } = isOutward(kind) ? straight(inner, outer, shift) : straight(outer, inner, shift);
  return { from: points[0] ?? inner, to: points[1] ?? outer };
}

/** The last two nodes that were asked: the one that redirected, and the one that answered. */
const shownHops = ({ hops }: Exchange) => (isSentOn(hops.at(-2)) ? hops.slice(-2) : hops.slice(-1));

/** The hop whose answer is in the pill. */
export const answeredHop = (exchange: Exchange): Hop | undefined =>
  shownHops(exchange).findLast(({ answer }) => answer !== '');

export function raysOf(exchange: Exchange | null, drawn: Drawn, cuts: readonly Cut[]): Rays {
  if (!exchange) return { rays: [], pills: [] };
  const { layout } = drawn;
  const shown = shownHops(exchange);
  const rays: RayShape[] = [];
  for (const [index, hop] of shown.entries()) {
    const seat = layout.seats.get(hop.to);
    if (!seat) continue;
    const isSwallowed = hop.answer === '' && cutTest(cuts)(exchange.client, hop.to);
    const kinds = isShutDown(exchange) ? (['request'] as const) : kindsOf(hop, index > 0);
    for (const kind of kinds) {
      const way = isOutward(kind) ? 'there' : 'back';
      const key = `${exchange.client}#${exchange.number} ${hop.to} ${hop.askedAt} ${way}`;
      const past = index < shown.length - 1 && shown.at(-1)?.how === 'ok';
      rays.push({
        key,
        kind,
        server: hop.to,
        past,
        ...rayOf(kind, seat, layout, kinds.length > 1 ? aside : 0),
        ...(isSwallowed && { to: towards(layout.geometry, seat, fenceRadius(layout.geometry) - 3) }),
      });
    }
  }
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
