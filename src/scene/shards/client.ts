// Computes the clients of the Shards view: their cards, side by side above the slot bar, and their request
// arrows (rays) and reply pills. Pure.
import { isTrafficName } from '../../engine/names';
import { keySlot } from '../../engine/server/keyspace/slot';
import { rayCalloutOf, clientRays } from '../clients/clientRays';
import type { RayCallout } from '../clients/clientRays';
import { fitCard, placeCard } from '../clients/card';
import { MAX_CLIENT_CARDS, chooseClients } from '../clients/chooseClients';
import type { ClientContent } from '../clients/chooseClients';
import {
  answeredHop,
  senderNameOf,
  isRequestMuted,
  isOutgoingRay,
  stepBadge,
  rayTones,
  replyWordings,
} from '../diagram/requestRays';
import { distance } from '../diagram/geometry';
import type { Box, Point } from '../diagram/geometry';
import { hasWorkload } from '../diagram/requests';
import type { PillShape, RayShape } from '../diagram/shapes';
import type { Exchange } from '../diagram/input';
import { cardOf, isClearTo } from './cards';
import { withRoundCorners } from './routes';
import type { PinShape, ShardsLayout, ShardsSceneRequest, ShardsScene } from './shapes';
import { slotX } from './slots';

/** The distance from a line to a pin that leaves room for a request and its answer side by side, px. */
const RAY_CLEARANCE_PX = 12;

/** The pins of the request's keys, and the boxes of everything that stands between the clients and the slot bar. */
interface PinLine {
  readonly pins: readonly PinShape[];
  readonly boxes: readonly Box[];
}

const middleOf = ({ left, right }: Box): number => (left + right) / 2;

/**
 * Returns the points of the path from the top of the grid to a server's card, or none if it has no card. It
 * goes straight down, or past the cards above it on their right. With zones, masters are in lower rows
 * too. Each path then runs left of its column, like that shard's replication, so no two shards share a gap.
 */
export function pathToCard(server: string, layout: ShardsLayout): Point[] {
  const card = cardOf(server, layout);
  const { grid, gap } = layout;
  if (!card) return [];
  const { box, row } = card;
  const meetsZoneName = layout.hasZoneNamesAbove && card.column === 0;
  const y = (meetsZoneName ? (layout.zones[0]?.box.top ?? 0) : grid.top) - 4;
  if (isClearTo(card, -1, layout) && !(meetsZoneName && row > 0)) {
    const x = middleOf(box) + (layout.zones.length > 0 ? (box.right - box.left) / 5 : 0);
    return row === 0
      ? [{ x, y }]
      : [
          { x, y },
          { x, y: box.top },
        ];
  }
  const isLeft = layout.zones.length > 0;
  const [edge, side] = isLeft ? [box.left, -1] : [box.right, 1];
  const lane = Math.min(gap.x, isLeft ? edge : layout.width - edge);
  const x = edge + (side * lane) / 2;
  const level = box.top + Math.max(20, gap.x);
  return [
    { x, y },
    { x, y: level },
    { x: edge - side * 4, y: level },
  ];
}

/** Returns a path that runs parallel to another, with its first leg `offset` px to the right. */
function offsetPath(path: readonly Point[], offset: number): Point[] {
  const turn = Math.sign((path.at(-1)?.x ?? 0) - (path[0]?.x ?? 0));
  return path.map(({ x, y }, at) => ({ x: at < 2 ? x + offset : x, y: at > 0 ? y - turn * offset * 2 : y }));
}

/**
 * Returns the line from a client's card to the start of a server's path. If the client stands above its key's
 * name, or the line would cross a name or a text, it begins below the bar instead, where the key's pin points.
 */
function lineToServer(server: string, client: Box, layout: ShardsLayout, { pins, boxes }: PinLine) {
  const [end, ...rest] = pathToCard(server, layout);
  const card = cardOf(server, layout)?.box;
  if (!end || !card) return undefined;
  const { bar, em } = layout;
  const inset = Math.min(client.bottom - client.top, client.right - client.left) / 2;
  const start = {
    x: Math.max(client.left + inset, Math.min(client.right - inset, end.x)),
    y: client.bottom + 5,
  };
  const pin = rest.length > 0 ? undefined : pins.find(({ x }) => card.left - em < x && x < card.right + em);
  const isAbovePin = pin?.box && pins.length === 1 && client.left < pin.x && pin.x < client.right;
  if (!bar || !(isAbovePin || crossesPins(start, end, boxes))) return [start, end] as const;
  const x = pin ? Math.max(card.left + em, Math.min(card.right - em, pin.x)) : end.x;
  return [
    { x: pin?.x ?? x, y: bar.bottom + 2 },
    { x, y: end.y },
  ] as const;
}

function raysFrom(
  box: Box,
  content: ClientContent,
  exchange: Exchange | null,
  layout: ShardsLayout,
  pinLine: PinLine,
): RayShape[] {
  const lineTo = (server: string) => lineToServer(server, box, layout, pinLine);
  return clientRays(content, exchange, lineTo).map((ray, _, all) => {
    // On a flat ray, keep the number above it away from the client, and the one below it away from the card.
    const slant = (ray.from.x - ray.to.x) / Math.hypot(ray.from.x - ray.to.x, ray.from.y - ray.to.y);
    const stepAt = 0.5 + slant * (isOutgoingRay(ray.kind) ? 0.2 : -0.2);
    const path = pathToCard(ray.server, layout);
    if (path.length < 2) return { ...ray, stepAt };
    // A request and its answer run side by side.
    const isPair = all.some((other) => other !== ray && other.server === ray.server);
    const offset = isPair ? Math.min(5, layout.gap.x / 4) * (isOutgoingRay(ray.kind) ? -1 : 1) : 0;
    const [end = ray.to, ...rest] = withRoundCorners(offsetPath(path, offset));
    return { ...ray, stepAt, rest, ...(isOutgoingRay(ray.kind) ? { to: end } : { from: end }) };
  });
}

/** Whether a ray would run through one of the key names or texts above the slot bar. */
function crossesPins(from: Point, to: Point, pins: readonly Box[]): boolean {
  const xAt = (y: number): number => from.x + ((to.x - from.x) * (y - from.y)) / (to.y - from.y);
  return pins.some(({ left, right, top, bottom }) => {
    const xs = [xAt(top), xAt(bottom)];
    return Math.max(...xs) > left - RAY_CLEARANCE_PX && Math.min(...xs) < right + RAY_CLEARANCE_PX;
  });
}

/**
 * Gives a ray a gap where it crosses the slot bar. Its step number goes on the longer piece, or below the bar if
 * there are texts above it.
 */
function behindBar(ray: RayShape, { bar }: ShardsLayout, pins: readonly Box[]): RayShape {
  const { from, to, stepAt = 0.5 } = ray;
  if (!bar || Math.min(from.y, to.y) > (bar.top + bar.bottom) / 2) return ray;
  const shares = [bar.top - 1, bar.bottom + 1].map((y) => (y - from.y) / (to.y - from.y));
  const enters = Math.max(0, Math.min(...shares));
  const leaves = Math.min(1, Math.max(...shares));
  if (enters >= leaves) return ray;
  return {
    ...ray,
    gap: [enters, leaves],
    stepAt: (pins.length > 0 ? from.y > to.y : enters > 1 - leaves)
      ? enters * stepAt
      : leaves + (1 - leaves) * stepAt,
  };
}

/** Moves a step number to the client's end of its ray if it would overlap an earlier one. */
const withStepsApart = (rays: readonly RayShape[], { type }: ShardsSceneRequest): RayShape[] =>
  rays.map((ray, index) => {
    const badge = stepBadge(ray, type);
    const isTaken = rays
      .slice(0, index)
      .some((other) => other.step && distance(stepBadge(other, type), badge) < 1.5 * badge.r);
    return isTaken ? { ...ray, stepAt: isOutgoingRay(ray.kind) ? 0.1 : 0.9 } : ray;
  });

const isWhole = (lines: readonly string[]): boolean => !lines.join().endsWith('…');

const pillWidth = (lines: readonly string[], { type, measure }: ShardsSceneRequest): number =>
  measure(lines.join(' '), 'mono', type.mono) + type.mono * 1.2;

/**
 * Returns the width (px) to reserve after the sender's card for a redirect or an error, or 0 if there is none
 * or it exceeds `maxWidth`.
 */
function calloutRoom(
  { isSender, command }: ClientContent,
  maxWidth: number,
  request: ShardsSceneRequest,
): number {
  const hop = isSender && command && answeredHop(command);
  if (!hop || hop.how === 'ok') return 0;
  const widths = replyWordings(hop, request.input)
    .filter(isWhole)
    .map((lines) => pillWidth(lines, request) + request.type.facts / 2);
  return widths.find((width) => width <= maxWidth) ?? 0;
}

/**
 * Returns the preferred x of a client's card: above the servers that it talks to, so that its arrows are
 * short. The source of the request streams stays in the middle.
 */
function preferredCardX(
  { name, command, delivery, namesServer }: ClientContent,
  { input, layout }: ShardsSceneRequest,
): number {
  const hasStreamsAbove = hasWorkload(input) && (!layout.bar || layout.isHeavy);
  const isSource = isTrafficName(name ?? '') || (!namesServer && hasStreamsAbove);
  const servers = delivery ? [delivery.from] : (command?.hops.slice(-2).map(({ to }) => to) ?? []);
  const [key] = command?.keys ?? [];
  // A request without a redirect goes through the pin of its key.
  if (!isSource && layout.bar && key !== undefined && servers.length === 1)
    return slotX(layout.bar, keySlot(key));
  const places = isSource ? [] : servers.flatMap((server) => pathToCard(server, layout)[0]?.x ?? []);
  return places.length > 0 ? (Math.min(...places) + Math.max(...places)) / 2 : middleOf(layout.grid);
}

function placeClientCards(line: Box, exchange: Exchange | null, request: ShardsSceneRequest) {
  const { input, type } = request;
  const lineWidth = line.right - line.left;
  const gap = type.facts * 0.7;
  const contents = chooseClients(
    input,
    exchange,
    Math.max(1, Math.min(MAX_CLIENT_CARDS, Math.floor(lineWidth / type.facts / 8))),
  ).toSorted((a, b) => preferredCardX(a, request) - preferredCardX(b, request));
  const calloutWidths = contents.map((content) =>
    calloutRoom(content, lineWidth / (contents.length + 1), request),
  );
  const width = (lineWidth - Math.max(...calloutWidths) + gap) / contents.length - gap;
  const room = { width, height: line.bottom - line.top, isInline: true, omitsSlot: true };
  const cards = contents.map((content) => fitCard(content, room, request));
  let remainingWidth = cards.reduce((sum, card) => sum + card.width + gap, Math.max(...calloutWidths) - gap);
  let free = line.left;
  return cards.map((card, at) => {
    const left = Math.max(
      free,
      Math.min(preferredCardX(card.content, request) - card.width / 2, line.right - remainingWidth),
    );
    const shape = placeCard(card, { x: left + card.width / 2, y: line.bottom - card.height / 2 }, request);
    const taken = card.width + gap + (calloutWidths[at] ?? 0);
    free = left + taken;
    remainingWidth -= taken;
    return { content: card.content, shape, free: at === cards.length - 1 ? line.right : free - gap };
  });
}

/** Returns the reply pill between a client's card and `rightLimit`, or an empty list if no wording fits. */
function pillAfter(
  box: Box,
  rightLimit: number,
  { ray, wordings }: RayCallout,
  request: ShardsSceneRequest,
): PillShape[] {
  const em = request.type.facts;
  const left = box.right + em / 2;
  const lines = wordings.find((each) => left + pillWidth(each, request) <= rightLimit + 1 && isWhole(each));
  if (!lines) return [];
  const width = pillWidth(lines, request);
  const place = { x: left + width / 2, y: box.bottom - em * 0.95, width, height: em * 1.7 };
  return [{ key: ray.key, tone: rayTones[ray.kind], lines: [lines.join(' ')], ...place }];
}

export function shardsClientShapes(
  request: ShardsSceneRequest,
  pinLine: PinLine,
): Pick<ShardsScene, 'clients' | 'rays' | 'pills'> {
  const { input, layout, quiet } = request;
  const isShownAsDot = layout.isHeavy && isTrafficName(request.exchange?.client ?? '');
  const isInSight = !isShownAsDot && request.exchange?.hops.some(({ to }) => layout.seats.has(to));
  const exchange = isInSight ? request.exchange : null;
  if (!layout.client || input.whatIf || (!exchange && senderNameOf(input.processes, null) === null))
    return { clients: [], rays: [], pills: [] };
  // A request that is drawn without text is not worth a detour around other cards.
  const isDirect = ({ server }: RayShape): boolean =>
    !quiet && layout.seats.get(server)?.front === true && pathToCard(server, layout).length < 3;
  const perCard = placeClientCards(layout.client, exchange, request).map(({ content, shape, free }) => {
    const rays = raysFrom(shape.box, content, exchange, layout, pinLine).map((ray) =>
      behindBar(ray, layout, pinLine.boxes),
    );
    if (exchange && isRequestMuted(exchange, input))
      return {
        shape,
        pills: [],
        rays: rays.filter(isDirect).map((ray) => ({ ...ray, step: undefined, past: true })),
      };
    const callout = rayCalloutOf(content, shape, rays, input);
    return {
      shape,
      rays: withStepsApart(rays, request),
      pills: callout ? pillAfter(shape.box, free, callout, request) : [],
    };
  });
  return {
    clients: perCard.map(({ shape }) => shape),
    rays: perCard.flatMap(({ rays }) => rays),
    pills: perCard.flatMap(({ pills }) => pills),
  };
}
