// Places the pill that shows the text of the latest reply, at one of a few fixed places around the card of
// the client that got it.
// Boundary: pure; exchange.ts chooses the reply and its tone.
import type { RayCallout } from '../clients/clientRays.ts';
import { fitPill, placesAround } from '../clients/replyPill.ts';
import type { Size } from '../diagram/boxPlacement.ts';
import { touches } from '../diagram/freePlace.ts';
import { rayTones } from '../diagram/requestRays.ts';
import type { Box, RingGeometry } from '../diagram/geometry.ts';
import type { PillShape, RayShape } from '../diagram/shapes.ts';
import type { StageTexts } from '../diagram/input.ts';
import type { MeasureText, FontSizes } from '../diagram/fontSizes.ts';
import type { RingLayout } from './shapes.ts';

/** What is needed to place a shape in the ring: the layout, the texts, and the font metrics. */
export interface RingContext {
  readonly layout: RingLayout;
  readonly texts: StageTexts;
  readonly type: FontSizes;
  readonly measure: MeasureText;
  /** The boxes of clients, labels and chips, which the pill must not cover. */
  readonly taken?: readonly Box[];
  readonly covered?: Box | null;
}

const isInside = ({ left, right, top, bottom }: Box, { x, y, ringInner }: RingGeometry): boolean =>
  Math.hypot(Math.max(x - left, right - x), Math.max(y - top, bottom - y)) < ringInner;

/** The gap between the pill and the client, px. */
export const PILL_CLEARANCE_PX = 5;

/** Returns the pill of a reply. It prefers a place that is inside the ring and clear of the request's arrows. */
export function ringReplyPill(
  { ray, wordings }: RayCallout,
  card: Box,
  rays: readonly RayShape[],
  context: RingContext,
): PillShape[] {
  const { layout, type, taken = [], covered } = context;
  const { geometry, positions } = layout;
  const tone = rayTones[ray.kind];
  const isRedirect = tone === 'redirected' || ray.kind === 'lookup';
  // In a ring this small, one line covers the slots. Only a redirect is worth that.
  if (!isRedirect && geometry.ringInner - geometry.client < type.mono * 1.65 + PILL_CLEARANCE_PX) return [];
  function placesFor(size: Size): Box[] {
    if (size.width - type.mono * 1.3 > geometry.ringInner * (isRedirect ? 2.2 : 1.8)) return [];
    const places = placesAround(card, size);
    const clear = places.filter((box) => !rays.some(({ path }) => touches(box, path)));
    return [...clear.filter((box) => isInside(box, geometry)), ...clear, ...places];
  }
  const obstacles = [...taken, ...(covered ? [covered] : []), ...positions.values()];
  return fitPill({ key: ray.key, tone, wordings }, placesFor, obstacles, context);
}
