// Computes the clients of the Shards view: their cards, side by side above the slot bar, and their request
// arrows (rays) and reply pills. Pure.
import { isTrafficName } from '../../engine/names.ts';
import { keySlot } from '../../engine/server/keyspace/slot.ts';
import { rayCalloutOf, clientRays } from '../clients/clientRays.ts';
import type { RayCallout } from '../clients/clientRays.ts';
import { fitCard, placeCard } from '../clients/card.ts';
import { MAX_CLIENT_CARDS, chooseClients } from '../clients/chooseClients.ts';
import type { ClientContent } from '../clients/chooseClients.ts';
import { fitPill, replyPill } from '../clients/replyPill.ts';
import type { Size } from '../diagram/boxPlacement.ts';
import { placesAlong } from '../diagram/freePlace.ts';
import type { Obstacle } from '../diagram/freePlace.ts';
import { clamp } from '../diagram/geometry.ts';
import { lineBetween, portOf } from '../diagram/lines.ts';
import { measurePath, pathLength, pointAt } from '../diagram/paths.ts';
import { senderNameOf, isRequestMuted, rayTones } from '../diagram/requestRays.ts';
import type { Box } from '../diagram/geometry.ts';
import type { RayLine } from '../diagram/requestRays.ts';
import { hasWorkload } from '../diagram/requests.ts';
import type { PillShape, RayShape } from '../diagram/shapes.ts';
import type { Exchange } from '../diagram/input.ts';
import { cardOf } from './cards.ts';
import { spreadInLine } from './pins.ts';
import { lineToCard, xBeside } from './routes.ts';
import type { PinShape, ShardsSceneRequest, ShardsScene } from './shapes.ts';
import { segmentAt, slotX } from './slots.ts';

const middleOf = ({ left, right }: Box): number => (left + right) / 2;

/** What lies between the clients and the cards. */
interface InWay {
  readonly pins: readonly PinShape[];
  readonly queueTexts: readonly Box[];
}

/**
 * Returns the line from a client's card to a server's. In a cluster it runs through the pin of its key, which
 * takes its place down to the lower edge of the bar. It passes beside other pins, and beside a queue's texts.
 */
function lineToServer(
  server: string,
  client: Box,
  pins: readonly PinShape[],
  inWay: InWay,
  { input, layout }: ShardsSceneRequest,
): RayLine | undefined {
  const { bar, em } = layout;
  const card = cardOf(server, layout);
  if (!card) return undefined;
  const textsAbove = inWay.queueTexts.filter(({ top }) => top < card.box.top);
  const landing = xBeside(textsAbove, middleOf(card.box), card.box, em / 2);
  if (!bar) return { path: lineToCard(portOf(client, 'bottom'), card, layout, landing) };
  const pin = pins.find(({ slot }) => segmentAt(input.ring, slot)?.owner === server) ?? pins[0];
  const names = inWay.pins.flatMap(({ box }) => box ?? []);
  const x = pin?.box ? pin.x : xBeside(names, pin?.x ?? landing, bar, em / 2);
  const entry = pin?.box ? portOf(pin.box, 'top') : portOf(bar, 'top', x);
  const under = clamp(client.left + em, entry.x, client.right - em);
  // There is no height for a curve to a pin that is far aside. The application has its own lines at its sides.
  const isAside = Math.abs(entry.x - under) > 1.5 * em && !layout.app;
  const exit = isAside ? portOf(client, entry.x < under ? 'left' : 'right') : portOf(client, 'bottom', under);
  const upper = lineBetween(exit, entry);
  const lower = lineToCard(portOf(bar, 'bottom', x), card, layout, landing);
  const path = measurePath([...upper.points, ...lower.points]);
  return { path, gap: [pathLength(upper) / pathLength(path), 1 - pathLength(lower) / pathLength(path)] };
}

/**
 * Returns the preferred x of a client's card: above the servers that it talks to, so that its arrows are
 * short. The source of the request streams stays in the middle.
 */
function preferredCardX(
  { name, command, delivery, namesServer }: ClientContent,
  { input, layout }: ShardsSceneRequest,
): number {
  const hasStreamsAbove = hasWorkload(input) && !layout.bar;
  const isSource = isTrafficName(name ?? '') || (!namesServer && hasStreamsAbove);
  const servers = delivery ? [delivery.from] : (command?.hops.slice(-2).map(({ to }) => to) ?? []);
  const slot = command?.keys?.map(keySlot).find((each) => segmentAt(input.ring, each)?.owner === servers[0]);
  // A request to the owner of its key goes through the pin of that key.
  if (!isSource && layout.bar && slot !== undefined) return slotX(layout.bar, slot);
  const places = isSource ? [] : servers.flatMap((server) => cardOf(server, layout)?.box ?? []).map(middleOf);
  return places.length > 0 ? (Math.min(...places) + Math.max(...places)) / 2 : middleOf(layout.grid);
}

/** Places the clients' cards in their line. The application's box keeps its place at the line's end. */
function placeClientCards(line: Box, exchange: Exchange | null, request: ShardsSceneRequest) {
  const { input, layout, type } = request;
  const placeOf = (content: ClientContent): number =>
    layout.app && isTrafficName(content.name ?? '') ? layout.width : preferredCardX(content, request);
  const lineWidth = line.right - line.left;
  const gap = type.facts * 0.7;
  const maxCards = clamp(1, Math.floor(lineWidth / type.facts / 8), MAX_CLIENT_CARDS);
  const contents = chooseClients(input, exchange, maxCards).toSorted((a, b) => placeOf(a) - placeOf(b));
  const width = (lineWidth + gap) / contents.length - gap;
  const room = { width, height: line.bottom - line.top, isInline: true, omitsSlot: true };
  const cards = contents.map((content) => fitCard(content, room, request));
  const wanted = cards.map((card) => ({ middle: placeOf(card.content), width: card.width }));
  const spans = spreadInLine(wanted, { ...line, right: line.right + 0.01 }, gap);
  return cards.map((card, at) => {
    const x = (spans?.[at]?.left ?? line.left) + card.width / 2;
    return {
      content: card.content,
      shape: placeCard(card, { x, y: line.bottom - card.height / 2 }, request),
    };
  });
}

/**
 * Returns the pill of a reply right above the card that has sent it. Where the rays leave no room, it lies on them
 * and spares only their heads.
 */
function pillAboveCard(
  { ray: { key, kind, server }, wordings }: RayCallout,
  rays: readonly RayShape[],
  taken: readonly Obstacle[],
  request: ShardsSceneRequest,
): PillShape[] {
  const { bar, em } = request.layout;
  const card = cardOf(server, request.layout);
  if (!bar || card?.row !== 0) return [];
  const { left, right, top } = card.box;
  const placesFor = (size: Size): Box[] => {
    const y = top - size.height / 2 - 2;
    return placesAlong(
      measurePath([
        { x: left, y },
        { x: right, y },
      ]),
      size,
      [0],
    );
  };
  const content = { key, tone: rayTones[kind], wordings: wordings.map((lines) => [lines.join(' ')]) };
  const clearOf = (lines: readonly Obstacle[]) => fitPill(content, placesFor, [...taken, ...lines], request);
  const heads = rays.map(({ path }) => ({ ...pointAt(path, 1), r: 0.6 * em }));
  const beside = clearOf([...heads, ...rays.map(({ path }) => path)]);
  return beside.length > 0 ? beside : clearOf(heads);
}

/** Returns the clients with their rays. `taken` is what a reply's pill must not cover. */
export function shardsClientShapes(
  request: ShardsSceneRequest,
  inWay: InWay,
  taken: readonly Obstacle[],
): Pick<ShardsScene, 'clients' | 'rays' | 'pills'> {
  const { input, layout } = request;
  const isShownAsDot = layout.isHeavy && isTrafficName(request.exchange?.client ?? '');
  const isInSight = !isShownAsDot && request.exchange?.hops.some(({ to }) => layout.positions.has(to));
  const exchange = isInSight ? request.exchange : null;
  const line = layout.app?.cards ?? layout.client;
  if (!line || input.whatIf || (!exchange && senderNameOf(input.processes, null) === null))
    return { clients: [], rays: [], pills: [] };
  const slots = exchange?.keys?.map(keySlot) ?? [];
  const ownPins = inWay.pins
    .filter(({ slot }) => slots.includes(slot))
    .toSorted((a, b) => Number(b.key === exchange?.key) - Number(a.key === exchange?.key));
  // The pins of the keys that are being typed take the place of the last command's.
  const isOutdated = input.draftKeys?.some((key) => !exchange?.keys?.includes(key));
  const cards = placeClientCards(line, exchange, request).map(({ content, shape }) => {
    const lineTo = (server: string) => lineToServer(server, shape.box, ownPins, inWay, request);
    const rays =
      exchange && (isOutdated || isRequestMuted(exchange, input))
        ? []
        : clientRays(content, exchange, lineTo);
    return { shape, rays, callout: rayCalloutOf(content, shape, rays, input) };
  });
  const clients = cards.map(({ shape }) => shape);
  const rays = cards.flatMap((card) => card.rays);
  const obstacles = [...taken, ...clients.map(({ box }) => box), ...rays.map(({ path }) => path)];
  return {
    clients,
    rays,
    pills: cards.flatMap(({ callout, shape }) => {
      if (!callout) return [];
      const above = pillAboveCard(callout, rays, taken, request);
      return above.length > 0 ? above : replyPill(callout, shape.box, obstacles, request);
    }),
  };
}
