// The words of Shards that belong to no node: the names of zones and hosts, and the number of nodes that are left out. Pure.
import type { Point } from '../diagram/geometry';
import type { TextShape } from '../diagram/shapes';
import { shortened } from '../diagram/type';
import type { TypeScale } from '../diagram/type';
import { wrap } from '../diagram/wrap';
import { placeTitle } from '../diagram/zones';
import { outline } from './routes';
import type { AreaShape, ShardsRequest } from './shapes';

export const note = (key: string, text: string, { x, y }: Point, type: TypeScale): TextShape => ({
  key,
  text,
  x,
  y,
  tone: 'quiet',
  anchor: 'start',
  size: type.facts,
  isStrong: false,
});

/** A name stands at the left of its rows, or on a narrow stage above them. */
export function zoneShapes({
  input,
  layout,
  type,
  measure,
}: ShardsRequest): { area: AreaShape; texts: TextShape[] }[] {
  const { texts, nodes } = input;
  const em = type.facts;
  const dead = new Set(nodes.flatMap(({ name, process }) => (process === 'dead' ? name : [])));
  return layout.zones.map((zone) => {
    const { box, members, name } = zone;
    const isLost = members.every((member) => dead.has(member));
    const [title, x] = [placeTitle(zone, texts), box.left + em * 0.7];
    const room = layout.grid.left - x - em * 0.8;
    const isBeside = room > em;
    const lines = isBeside
      ? [
          ...wrap(title, room, (text) => measure(text, 'strong', em)),
          ...(isLost ? [texts.shards.down] : []),
        ].slice(-3)
      : [shortened(isLost ? texts.flow.lostPlace(title) : title, box.right - x, 'strong', em, measure)];
    const top = isBeside ? (box.top + box.bottom - (lines.length - 1) * type.line) / 2 : box.top + em * 0.75;
    return {
      area: {
        kind: isLost ? 'lost-zone' : 'zone',
        shard: -1,
        path: outline(box),
      },
      texts: lines.map((text, at) => ({
        ...note(`zone ${name} ${at}`, text, { x, y: top + at * type.line }, type),
        isStrong: true,
        tone: isLost ? 'failed' : 'ink',
      })),
    };
  });
}

export function hiddenNote({ input, layout: { hidden, grid, height }, type }: ShardsRequest): TextShape[] {
  const at = {
    x: (grid.left + grid.right) / 2,
    y: Math.min(grid.bottom + type.facts * 2.4, height - type.facts * 0.7),
  };
  return hidden === 0
    ? []
    : [{ ...note('hidden', input.texts.shards.hidden(hidden), at, type), anchor: 'middle' }];
}
