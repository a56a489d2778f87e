// Writes wrapped text and boxes on a virtual SVG group. Pure.
import { estimateTextWidth } from '../../scene/diagram/fontSizes.ts';
import { wrapText } from '../../scene/diagram/wrap.ts';
import { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';

export interface TextStyle {
  readonly size: number;
  readonly isStrong?: boolean;
  /** The name of a colour in colors.css; `ink` by default. */
  readonly colour?: string;
  readonly isCentred?: boolean;
  readonly isRightAligned?: boolean;
}

/** The top left corner and the width of a block, px. */
export interface Place {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

const LINE_HEIGHT_EM = 1.35;

export function addElement(
  sheet: VirtualSvgElement,
  name: string,
  attributes: Record<string, string | number>,
) {
  const element = sheet.appendChild(new VirtualSvgElement(name));
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  return element;
}

export const addBox = (sheet: VirtualSvgElement, place: Place, height: number, colour: string, rx = 0) =>
  addElement(sheet, 'rect', { ...place, height, rx, fill: `var(--hs-${colour})` });

export const textWidth = (text: string, { size, isStrong }: TextStyle): number =>
  estimateTextWidth(text, isStrong ? 'strong' : 'plain', size);

/** Writes a text, wrapped to the place's width, and returns the y below it. */
export function addText(
  sheet: VirtualSvgElement,
  text: string,
  { x, y, width }: Place,
  style: TextStyle,
): number {
  const { size, isStrong, colour = 'ink', isCentred, isRightAligned } = style;
  const lines = wrapText(text, width, (line) => textWidth(line, style), isCentred === true);
  for (const [index, line] of lines.entries())
    addElement(sheet, 'text', {
      x: isCentred ? x + width / 2 : isRightAligned ? x + width : x,
      y: y + size * (1 + index * LINE_HEIGHT_EM),
      'text-anchor': isCentred ? 'middle' : isRightAligned ? 'end' : 'start',
      'font-size': size,
      'font-weight': isStrong ? 700 : 400,
      fill: `var(--hs-${colour})`,
    }).textContent = line;
  return y + lines.length * size * LINE_HEIGHT_EM;
}
