// Computes the shapes of the clients in the middle of the ring: their cards, their request arrows (rays), the
// reply pills, and the mark at the key's slot. Pure.
import { isClientName, isTrafficName } from '../../engine/names.ts';
import { keySlot } from '../../engine/server/keyspace/slot.ts';
import { rayCalloutOf, clientRays } from '../clients/clientRays.ts';
import { fitCard, placeCard } from '../clients/card.ts';
import { MAX_CLIENT_CARDS, chooseClients } from '../clients/chooseClients.ts';
import type { ClientContent } from '../clients/chooseClients.ts';
import { createCutTest, isCutFromClients } from '../../story/state/cuts.ts';
import { measurePath } from '../diagram/paths.ts';
import { isRequestMuted, isRedirectHop } from '../diagram/requestRays.ts';
import {
  pointBetween,
  fenceRadius,
  padBox,
  slotAngle,
  touchesCircle,
  pointTowards,
} from '../diagram/geometry.ts';
import type { Box, Point } from '../diagram/geometry.ts';
import type { RayShape } from '../diagram/shapes.ts';
import type { Exchange, StageInput } from '../diagram/input.ts';
import { reachTowards } from './crowns.ts';
import { PILL_CLEARANCE_PX, ringReplyPill } from './replyPill.ts';
import type { RingContext } from './replyPill.ts';
import type { RingScene } from './shapes.ts';

/** The gap between two cards, in px. */
const CARD_GAP_PX = 5;

/**
 * Stacks the client cards in the middle of the ring. They are ordered by the height of their servers, so that
 * no arrow crosses a card.
 */
function stackedCards(exchange: Exchange | null, context: RingContext, input: StageInput) {
  const { geometry, positions } = context.layout;
  const { client, ringInner } = geometry;
  const em = context.type.mono;
  const maxCards = Math.max(1, Math.min(MAX_CLIENT_CARDS, Math.floor((ringInner * 1.3) / (em * 3))));
  const serverYOf = ({ delivery, command }: ClientContent): number =>
    positions.get(delivery?.from ?? command?.hops.at(-1)?.to ?? '')?.y ?? geometry.y;
  const contents = chooseClients(input, exchange, maxCards).toSorted((a, b) => serverYOf(a) - serverYOf(b));
  const height =
    contents.length > 1
      ? (ringInner * 1.3) / contents.length - CARD_GAP_PX
      : Math.max(client * 1.5, em * 2.8);
  const request = { ...context, input };
  const cards = contents.map((content) => {
    const neededWidth =
      contents.length > 1 || content.table.length > 0
        ? ringInner * 1.25
        : Math.min(em * 5.6, ringInner * 1.8);
    const width = Math.max(client * 2, neededWidth);
    const card = fitCard(content, { width, height }, request);
    // A text may fill the whole width, so such a card gets its margins afterwards.
    return card.width < width
      ? card
      : { ...card, width: Math.max(width, Math.min(width + em * 0.7, ringInner * 1.4)) };
  });
  let top = geometry.y - cards.reduce((sum, card) => sum + card.height + CARD_GAP_PX, -CARD_GAP_PX) / 2;
  return cards.map((card) => {
    const shape = placeCard(card, { x: geometry.x, y: top + card.height / 2 }, request);
    top += card.height + CARD_GAP_PX;
    return { content: card.content, shape };
  });
}

/**
 * Returns the client cards, and the rays, reply pills and slot mark of the current request. If `quiet` is set
 * there are no rays or pills, because they have been seen or would distract from a vote.
 */
export function ringClientShapes(
  exchange: Exchange | null,
  quiet: boolean,
  baseContext: RingContext,
  input: StageInput,
): Pick<RingScene, 'clients' | 'rays' | 'pills' | 'mark'> {
  const cards = input.whatIf ? [] : stackedCards(exchange, baseContext, input);
  const clients = cards.map(({ shape }) => shape);
  const boxes = clients.map(({ box }) => box);
  if (!exchange) return { clients, rays: [], pills: [], mark: null };
  const context = {
    ...baseContext,
    taken: [...(baseContext.taken ?? []), ...boxes.map((box) => padBox(box, PILL_CLEARANCE_PX))],
  };
  const perCard = (quiet ? [] : cards).map(({ content, shape }) => {
    const cardRays = raysFrom((to) => arrowStart(shape.box, boxes, to), content, exchange, context, input);
    const taken = [...context.taken, ...areasBeyondOtherCards(shape.box, boxes)];
    return { card: shape.box, cardRays, taken, callout: rayCalloutOf(content, shape, cardRays, input) };
  });
  const allRays = perCard.flatMap(({ cardRays }) => cardRays);
  // A terminal or a node's own redis-cli is not in the middle, so its command must not be drawn across a cut
  // from there.
  const isInMiddle = isClientName(exchange.client) || isTrafficName(exchange.client);
  const rays = allRays.filter(({ server }) => isInMiddle || !isCutFromClients(server, input.cuts));
  if (isRequestMuted(exchange, input)) {
    const last = rays.slice(-1).map((ray) => ({ ...ray, past: true }));
    return { clients, rays: last, pills: [], mark: null };
  }
  const pills = perCard.flatMap(({ card, callout, taken }) => {
    if (!callout) return [];
    return ringReplyPill(callout, card, allRays, { ...context, taken });
  });
  return { clients, rays, pills, mark: slotMarkOf(exchange, input) };
}

/**
 * Returns the mark at the slots of a request's keys. There are several if the request gets CROSSSLOT. A request
 * of the workload has a mark only if it is redirected.
 */
function slotMarkOf({ client, slot, keys = [], hops }: Exchange, { subject }: StageInput): RingScene['mark'] {
  const isWanted = hops.some(isRedirectHop) || (!isTrafficName(client) && subject?.isAboutSlots !== false);
  if (slot === null || !isWanted) return null;
  const slots = new Set([slot, ...keys.map(keySlot)]);
  return { angles: [...slots].map((each) => slotAngle(each + 0.5)) };
}

/**
 * Returns the other cards, each extended away from `card` to the edge of the stage. A reply placed there
 * would seem to belong to the other client.
 */
const areasBeyondOtherCards = (card: Box, cards: readonly Box[]): Box[] =>
  cards
    .filter((box) => box !== card)
    .map((box) => (box.top < card.top ? { ...box, top: 0 } : { ...box, bottom: Infinity }));

/** Returns the point where the line from the middle of a box towards `to` leaves the box. */
function boxExitPoint({ left, right, top, bottom }: Box, to: Point): Point {
  const middle = { x: (left + right) / 2, y: (top + bottom) / 2 };
  const across = (right - middle.x) / Math.abs(to.x - middle.x);
  return pointBetween(middle, to, Math.min(across, (bottom - middle.y) / Math.abs(to.y - middle.y)));
}

/**
 * Returns where an arrow to `to` starts on a card. An arrow that would pass behind another card starts at the
 * side instead.
 */
function arrowStart(card: Box, cards: readonly Box[], to: Point): Point {
  const exit = boxExitPoint(card, to);
  const isHidden = cards.some((other) => other !== card && touchesCircle(other, { ...exit, r: CARD_GAP_PX }));
  if (!isHidden) return exit;
  const isRight = to.x > (card.left + card.right) / 2;
  return { x: isRight ? card.right : card.left, y: (card.top + card.bottom) / 2 };
}

function raysFrom(
  startTowards: (to: Point) => Point,
  content: ClientContent,
  exchange: Exchange,
  { layout }: RingContext,
  { cuts }: StageInput,
): RayShape[] {
  const { geometry, positions } = layout;
  const last = exchange.hops.at(-1);
  const unreachableNode =
    last?.answer === '' && createCutTest(cuts)(exchange.client, last.to) && positions.get(last.to);
  return clientRays(content, exchange, (server) => {
    const position = positions.get(server);
    if (!position) return undefined;
    const start = startTowards(position);
    const end =
      position === unreachableNode
        ? pointTowards(geometry, position, fenceRadius(geometry) - 3)
        : pointTowards(position, start, reachTowards(position, start) + 2);
    return { path: measurePath([start, end]) };
  });
}
