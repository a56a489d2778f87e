// The room that the signs and words of cuts take, so that nothing is placed over them. Pure.
import { boxAround } from './geometry';
import type { Box } from './geometry';
import type { Drawn } from './pill';
import type { WallShape } from './shapes';

export function wallBoxes(
  walls: readonly WallShape[],
  { type, measure }: Pick<Drawn, 'type' | 'measure'>,
): Box[] {
  return walls.flatMap(({ signs, words }) => {
    const boxes = signs.map(({ x, y }) => boxAround({ x, y, r: (10 * type.facts) / 14 }));
    if (!words) return boxes;
    const [across, down] = [measure(words.text, 'strong', type.facts) / 2, type.line / 2];
    return [
      ...boxes,
      { left: words.x - across, right: words.x + across, top: words.y - down, bottom: words.y + down },
    ];
  });
}

/** On a stage up to this width, px, chips and piles crowd around a cut. */
export const NARROW = 560;

/** The lines of the borders, unless the nodes are a crowd on a wide stage. Where there is room, chips and piles keep off them. */
export const borderBoxes = (walls: readonly WallShape[], { layout }: Pick<Drawn, 'layout'>): Box[] =>
  layout.width > NARROW && layout.detail !== 'labels'
    ? []
    : walls.flatMap(({ outline = [] }) => outline.map((point) => boxAround({ ...point, r: 1 })));
