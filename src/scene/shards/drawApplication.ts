// Draws the application's users and its database in the Shards view as SVG. All people in one state are one path.
import { pathThrough, roundToTenth } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import { setAttributes } from '../draw/drawHelpers.ts';
import type { Layer } from '../draw/drawHelpers.ts';
import type { AppShape, PersonShape, ShardsScene } from './shapes.ts';

/** Fills in path data, with its numbers rounded. */
const path = (parts: TemplateStringsArray, ...values: number[]): string =>
  String.raw(parts, ...values.map(roundToTenth));

function personPath({ x, y, size }: PersonShape): string {
  const [head, body] = [size * 0.17, size * 0.33];
  return (
    path`M${x - head} ${y - size * 0.24}a${head} ${head} 0 1 0 ${2 * roundToTenth(head)} 0a${head} ${head} 0 1 0 ${-2 * roundToTenth(head)} 0` +
    path`M${x - body} ${y + size * 0.38}a${body} ${size * 0.39} 0 0 1 ${2 * roundToTenth(body)} 0z`
  );
}

function strikePath({ x, y, size }: PersonShape): string {
  const side = size * 0.44;
  return path`M${x - side / 2} ${y - size * 0.1}l${side} ${side}m0 ${-side}l${-side} ${side}`;
}

/** Returns the outline of a cylinder, and its two rings as a second path. */
function cylinderPaths({ left, right, top, bottom }: Box): [outline: string, rings: string] {
  const [rx, ry] = [(right - left) / 2, (bottom - top) * 0.15];
  const arcTo = (x: number, y: number): string => path`A${rx} ${ry} 0 0 0 ${x} ${y}`;
  const ring = (y: number): string => path`M${left} ${y}` + arcTo(right, y);
  return [
    `${ring(bottom - ry)}${path`V${top + ry}`}${arcTo(left, top + ry)}z`,
    ring(top + ry) + ring((top + bottom) / 2),
  ];
}

/** Returns the classes and the data of each path. */
function pathsOf({ people, link, database }: AppShape): (readonly [string, string])[] {
  const inState = (wanted: PersonShape['state']) => people.filter(({ state }) => state === wanted);
  const tone = database?.isAtLimit ? 'failed' : 'quiet';
  return [
    ['hs-users-link', pathThrough(link)],
    ...(['served', 'idle', 'waiting', 'failed', 'away'] as const).map(
      (state) => [`hs-people hs-people-${state}`, inState(state).map(personPath).join('')] as const,
    ),
    ['hs-struck', inState('failed').map(strikePath).join('')],
    ...(database ? cylinderPaths(database.box) : []).map((d) => [`hs-database hs-tone-${tone}`, d] as const),
  ];
}

export function drawApplication(layer: Layer, { app, layout }: ShardsScene): void {
  layer
    .selectAll<SVGPathElement, unknown>('path')
    .data(app ? pathsOf(app) : [])
    .join('path')
    .each(function place([classes, d]) {
      setAttributes(this, { class: classes, d, 'stroke-width': roundToTenth(layout.em * 0.13) });
    });
}
