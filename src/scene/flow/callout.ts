// Places Flow's callout: the pill that shows a redirect, an error, or a client's query to a sentinel. Its place
// is the line above all rows, on the arrow to the sentinel, or for a refusal at the client's card. Pure.
import type { RayCallout } from '../clients/clientRays';
import { rayTones } from '../diagram/requestRays';
import { pointBetween } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import type { PillShape } from '../diagram/shapes';
import type { SceneRequest } from '../stage/view';
import type { FlowLayout } from './layoutTypes';

/** The box of the client that got a reply, and the boxes of all cards in its column. */
interface CalloutOwner {
  readonly card: Box;
  readonly cards: readonly Box[];
}

/**
 * Returns the y of a refusal's pill just above or below its card, on the side away from the arrows. Null if
 * another card is there, or if the island has no room.
 */
function besideCard(
  { ray }: RayCallout,
  { card, cards }: CalloutOwner,
  { type, layout }: SceneRequest<FlowLayout>,
): number | null {
  const isAbove = ray.from.y > card.bottom;
  const reach = type.line / 2 + 4;
  const y = isAbove ? card.top - reach : card.bottom + reach;
  const isTaken = cards.some(({ top }) => (isAbove ? top < card.top : top > card.top));
  const fits = layout.islands.some(({ box }) => box.top <= y - reach && y + reach <= box.bottom);
  return ray.isRefusal && layout.islands.length === 1 && fits && !isTaken ? y : null;
}

/**
 * Returns the x up to which a callout may reach. An ordinary reply ends before the labels and buttons of the
 * servers, since the line under the headline quotes it too.
 */
function rightLimitOf({ ray }: RayCallout, { positions, sizes }: FlowLayout): number {
  const isOrdinary = ray.kind === 'again' || ray.kind === 'request';
  return Math.min(sizes.outer[1], ...(isOrdinary ? [...positions.values()].map(({ x }) => x) : []));
}

/** Returns the pill with the fullest wording of a callout that fits, or an empty list if none does. */
export function calloutPill(
  callout: RayCallout,
  owner: CalloutOwner,
  request: SceneRequest<FlowLayout>,
): PillShape[] {
  const { ray, wordings } = callout;
  const { type, measure, layout } = request;
  const { left } = layout.sizes;
  const right = rightLimitOf(callout, layout);
  const widthOf = (text: string): number => measure(text, 'mono', type.mono) + type.mono;
  const text = wordings.map((lines) => lines.join(' ')).find((each) => left + widthOf(each) <= right);
  if (text === undefined) return [];
  const width = widthOf(text);
  const [turn] = ray.rest ?? [];
  const x = left + width / 2;
  const topLine = (layout.islands[0]?.box.top ?? 0) - type.line / 2 - 2.5;
  const y = (left + width <= owner.card.right ? besideCard(callout, owner, request) : null) ?? topLine;
  const middle = turn ? pointBetween(ray.to, turn, 0.5) : { x, y };
  return [{ key: ray.key, tone: rayTones[ray.kind], lines: [text], width, height: type.line + 1, ...middle }];
}
