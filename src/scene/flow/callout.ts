// Places Flow's callout: the pill that shows a redirect, an error, or a client's query to a sentinel. Its place
// is the line above all rows, or on the arrow to the sentinel. Pure.
import type { RayCallout } from '../clients/clientRays';
import { rayTones } from '../diagram/requestRays';
import { pointBetween } from '../diagram/geometry';
import type { PillShape } from '../diagram/shapes';
import type { SceneRequest } from '../stage/view';
import type { FlowLayout } from './layoutTypes';

/** Returns the pill with the fullest wording of a callout that fits, or an empty list if none does. */
export function calloutPill(
  { ray, wordings }: RayCallout,
  { type, measure, layout }: SceneRequest<FlowLayout>,
): PillShape[] {
  const { left, outer } = layout.sizes;
  const widthOf = (text: string): number => measure(text, 'mono', type.mono) + type.mono;
  const text = wordings.map((lines) => lines.join(' ')).find((each) => left + widthOf(each) <= outer[1]);
  if (text === undefined) return [];
  const width = widthOf(text);
  const [turn] = ray.rest ?? [];
  const x = left + width / 2;
  const y = (layout.islands[0]?.box.top ?? 0) - type.line / 2 - 2.5;
  const middle = turn ? pointBetween(ray.to, turn, 0.5) : { x, y };
  return [{ key: ray.key, tone: rayTones[ray.kind], lines: [text], width, height: type.line + 1, ...middle }];
}
