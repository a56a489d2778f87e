// Places the pill that holds a reply, in every view. Pure.
import type { Size } from '../diagram/boxPlacement.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import type { Obstacle } from '../diagram/freePlace.ts';
import { freePlace, placesAlong } from '../diagram/freePlace.ts';
import type { Box } from '../diagram/geometry.ts';
import { centreOf, centredBox, padBox } from '../diagram/geometry.ts';
import type { Layout } from '../diagram/layout.ts';
import { measurePath, subpathPoints } from '../diagram/paths.ts';
import { isOutgoingRay, rayTones } from '../diagram/requestRays.ts';
import type { PillShape } from '../diagram/shapes.ts';
import type { RayCallout } from './clientRays.ts';

/** Lists the places around a client's card: below and above it, centred or shifted, and beside it. */
export function placesAround(card: Box, { width, height }: Size): Box[] {
  const { left, right, top, bottom } = padBox(card, 6);
  const { x, y } = centreOf(card);
  return [
    ...[bottom + height / 2, top - height / 2].flatMap((level) =>
      [0, -0.25, 0.25, -0.55, 0.55].map((shift) => ({ x: x + shift * width, y: level })),
    ),
    { x: right + width / 2, y },
    { x: left - width / 2, y },
  ].map((middle) => centredBox(middle, width, height));
}

/**
 * Returns the pill with the fullest wording that has a free place, or none. A reply is left out rather than
 * truncated, since the colour of its arrow still shows the result.
 */
export function fitPill(
  { key, tone, wordings }: Pick<PillShape, 'key' | 'tone'> & Pick<RayCallout, 'wordings'>,
  placesFor: (size: Size) => readonly Box[],
  obstacles: readonly Obstacle[],
  { layout, type: { mono }, measure }: Typography & { readonly layout: Layout },
): PillShape[] {
  for (const lines of wordings.filter((each) => !each.join().endsWith('…'))) {
    const width = Math.max(...lines.map((line) => measure(line, 'mono', mono))) + mono * 1.3;
    const size = { width, height: mono * (1.3 * lines.length + 0.35) };
    const box = freePlace(placesFor(size), obstacles, layout);
    if (box) return [{ key, tone, lines, ...centreOf(box), ...size }];
  }
  return [];
}

/** Returns the pill of a reply: beside the part of its ray at the server, or at the client's card. */
export function replyPill(
  { ray, wordings }: RayCallout,
  card: Box,
  obstacles: readonly Obstacle[],
  request: Typography & { readonly layout: Layout },
  prefersCard = false,
): PillShape[] {
  const { key, kind, path, gap } = ray;
  const [from, to] = !gap ? [0, 1] : isOutgoingRay(kind) ? [gap[1], 1] : [0, gap[0]];
  const part = measurePath(subpathPoints(path, from, to));
  const oneLiners = wordings.map((lines) => [lines.join(' ')]);
  return fitPill(
    { key, tone: rayTones[kind], wordings: [...oneLiners, ...wordings.filter(({ length }) => length > 1)] },
    (size) => {
      const places = [placesAlong(part, size, [1.25, -1.25, 1.7, -1.7]), placesAround(card, size)];
      return (prefersCard ? places.toReversed() : places).flat();
    },
    obstacles,
    request,
  );
}
