// The bounding boxes of labels, pills and texts, and an SVG path that leaves gaps for such boxes. Pure.
import { pathThrough, touchesCircle, centredBox } from './geometry.ts';
import type { Box, Point } from './geometry.ts';
import type { NodeLabel, PillShape, TextShape } from './shapes.ts';
import type { FontSizes, Typography } from './fontSizes.ts';
import { anchorShares } from './labels.ts';

/** Returns the bounding box of each line of a label, measured from its current text. */
export const labelLineBoxes = ({ anchor, x, y, lines }: NodeLabel, { type, measure }: Typography): Box[] =>
  lines.map(({ text, aside = '', isPlain, isStrong }, index) => {
    const [strong, plain] =
      (index === 0 && !isPlain) || isStrong ? [text.replace(aside, ''), aside] : ['', text];
    const width = measure(strong, 'strong', type.title) + measure(plain, 'plain', type.facts);
    const left = x - width * anchorShares[anchor];
    const top = y + (index - lines.length / 2) * type.line;
    return { left, right: left + width, top, bottom: top + type.line };
  });

/** The distance that a path keeps from a label, px. */
const LABEL_CLEARANCE_PX = 3;

/**
 * Returns an SVG path through the points that is interrupted where it would touch a box. The points must be
 * closer together than a box is high.
 */
export function pathWithGaps(points: readonly Point[], boxes: readonly Box[]): string {
  const pieces: Point[][] = [[]];
  for (const point of points) {
    const dot = { ...point, r: LABEL_CLEARANCE_PX };
    if (boxes.some((box) => touchesCircle(box, dot))) pieces.push([]);
    else pieces.at(-1)?.push(point);
  }
  return pieces.map(pathThrough).join('');
}

export const pillBox = (pill: Pick<PillShape, 'x' | 'y' | 'width' | 'height'>): Box =>
  centredBox(pill, pill.width, pill.height);

export function textBox(
  { text, isStrong, isMono, size, anchor, x, y }: TextShape,
  { measure }: Typography,
): Box {
  const width = measure(text, isMono ? 'mono' : isStrong ? 'strong' : 'plain', size);
  const left = x - width * anchorShares[anchor];
  return { left, right: left + width, top: y - size * 0.45, bottom: y + size * 0.45 };
}

export const quietText = (key: string, text: string, { x, y }: Point, type: FontSizes): TextShape => ({
  key,
  text,
  x,
  y,
  tone: 'quiet',
  anchor: 'start',
  size: type.facts,
  isStrong: false,
});
