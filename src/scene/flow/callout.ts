// Places Flow's callout: the pill that shows a redirect, an error, or a client's query to a sentinel. Its place
// is the line above all rows, on the arrow to the sentinel, or for a refusal or redirect at the client's card. Pure.
import type { RayCallout } from '../clients/clientRays';
import { rayTones } from '../diagram/requestRays';
import { pointBetween } from '../diagram/geometry';
import type { Box, Point } from '../diagram/geometry';
import type { PillShape } from '../diagram/shapes';
import type { SceneRequest } from '../stage/view';
import type { FlowLayout } from './layoutTypes';

/** The box of the client that got a reply, and the boxes of all cards in its column. */
interface CalloutOwner {
  readonly card: Box;
  readonly cards: readonly Box[];
}

/** How far a pill may reach beyond the right edge of its card, where the arrows begin, in px. */
const MAX_OVERHANG_PX = 4;

/**
 * Returns the middle of a pill just above or below its card, on the side away from its arrow. Null if another
 * card is there, or if there is no room.
 */
function besideCard(
  { ray }: RayCallout,
  { width, height }: Pick<PillShape, 'width' | 'height'>,
  { card, cards }: CalloutOwner,
  { islands }: FlowLayout,
): Point | null {
  const isAbove = ray.from.y > card.bottom;
  const reach = height / 2 + 3.5;
  const x = Math.min(card.left + width / 2, card.right + MAX_OVERHANG_PX - width / 2);
  const y = isAbove ? card.top - reach : card.bottom + reach;
  const isTaken = cards.some(({ top }) => (isAbove ? top < card.top : top > card.top));
  const fits = x > width / 2 && islands.some(({ box }) => box.top <= y - reach && y + reach <= box.bottom);
  return islands.length === 1 && fits && !isTaken ? { x, y } : null;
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
  const pillOf = (lines: readonly string[]) => ({
    key: ray.key,
    tone: rayTones[ray.kind],
    lines,
    width: Math.max(...lines.map((line) => measure(line, 'mono', type.mono))) + type.mono,
    height: lines.length * type.line + 1,
  });
  const pill = wordings.map((lines) => pillOf([lines.join(' ')])).find(({ width }) => left + width <= right);
  if (!pill) return [];
  const [turn] = ray.rest ?? [];
  if (turn) return [{ ...pill, ...pointBetween(ray.to, turn, 0.5) }];
  const wrapped = wordings.filter(({ length }) => length > 1).map(pillOf);
  for (const each of ray.isRefusal || ray.kind === 'moved' || ray.kind === 'ask' ? [pill, ...wrapped] : []) {
    const middle = besideCard(callout, each, owner, layout);
    if (middle) return [{ ...each, ...middle }];
  }
  return [{ ...pill, x: left + pill.width / 2, y: (layout.islands[0]?.box.top ?? 0) - type.line / 2 - 2.5 }];
}
