// Places Flow's callout: the pill that shows a redirect, an error, or a client's query to a sentinel. A
// callout without room is left out. Pure.
import type { RayCallout } from '../clients/clientRays';
import { stepBadge, rayTones } from '../diagram/requestRays';
import { pillBox } from '../diagram/textBounds';
import { pointBetween, touchesCircle } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import type { PillShape, RayShape } from '../diagram/shapes';
import type { SceneRequest } from '../stage/view';
import type { FlowLayout } from './layoutTypes';

/**
 * Returns the pill for a callout, or an empty list if there is no room. It goes below or above the clients'
 * `box`, clear of the nodes and of a redirect's arrows, or else in the line above all rows.
 */
export function calloutPill(
  { ray, wordings }: RayCallout,
  rays: readonly RayShape[],
  box: Box,
  { type, measure, layout }: SceneRequest<FlowLayout>,
): PillShape[] {
  const { node, master, right, isWide } = layout.sizes;
  const badges = rays.flatMap((each) => (each.step ? stepBadge(each, type) : []));
  const rayDots = rays.flatMap(({ from, to, step }) =>
    step ? [0.1, 0.25, 0.4, 0.6, 0.75, 0.9].map((share) => ({ ...pointBetween(from, to, share), r: 1 })) : [],
  );
  const island =
    layout.islands.length > 1 ? layout.islands.find((each) => each.box.bottom > box.top)?.box : undefined;
  const isFree = (at: Box): boolean =>
    at.right <= node - master - 2 &&
    at.top >= (island?.top ?? 0) - type.line / 2 &&
    at.bottom <= (island?.bottom ?? layout.height) &&
    ![...badges, ...rayDots].some((circle) => touchesCircle(at, circle));
  const sides = (layout.seats.get(ray.server)?.y ?? Infinity) < box.top ? [-1, 1] : [1, -1]; // the answering server's side first
  const pills = wordings.map((lines) => ({
    key: ray.key,
    tone: rayTones[ray.kind],
    lines,
    width: Math.max(...lines.map((line) => measure(line, 'mono', type.mono))) + type.mono,
    height: type.mono * (0.5 + 1.3 * lines.length),
  }));
  const [turn] = ray.rest ?? [];
  if (turn)
    return pills
      .slice(0, 1)
      .map((pill) => ({ ...pill, height: type.line + 1, ...pointBetween(ray.to, turn, 0.5) }));
  const beside = pills.flatMap((pill) =>
    sides.map((side) => ({
      ...pill,
      x: Math.max(box.left - 3 + pill.width / 2, (box.left + box.right) / 2),
      y: (side > 0 ? box.bottom : box.top) + side * (5 + pill.height / 2),
    })),
  );
  const onTop = pills
    .filter(({ lines }) => lines.length === 1)
    .map((pill) => ({
      ...pill,
      height: type.line + 1,
      x: (isWide ? node : box.left) + pill.width / 2,
      y: type.line / 2 + 1.5,
    }));
  const textLength = ({ lines }: PillShape): number => lines.join(' ').length;
  const free = [
    ...beside.filter((pill) => isFree(pillBox(pill))),
    ...onTop.filter((pill) => pillBox(pill).right <= right),
  ];
  return (badges.length > 0 ? free.toSorted((a, b) => textLength(b) - textLength(a)) : free).slice(0, 1);
}
