// The text in the middle of the ring for a loss that is only thought of. Pure.
import type { WhatIf } from '../diagram/stage';
import { shortened } from '../diagram/type';
import type { Drawn } from './pill';
import type { CentreLine, CentreShape } from './shapes';

/** The room for letters in a circle at this distance from its middle: its width, less a margin at the edge. */
const chord = (radius: number, y: number) => 2 * Math.sqrt(Math.max(0, radius ** 2 - y ** 2)) * 0.9;

/** Smaller letters cannot be read, px. */
const least = 9;

/** Makes the letters small enough for the line to fit. At the smallest size, the line is cut. */
function fitted(
  kind: CentreLine['kind'],
  text: string,
  y: number,
  largest: number,
  drawn: Drawn,
): CentreLine {
  const { layout, measure } = drawn;
  const face = kind === 'command' ? 'mono' : 'plain';
  const space = chord(layout.geometry.client, Math.abs(y) + largest * 0.4);
  const size = Math.max(
    Math.min(drawn.type.least ?? least, largest),
    Math.min(largest, (largest * space) / measure(text, face, largest)),
  );
  return { kind, text: shortened(text, space + 0.5, face, size, measure), size, y };
}

/** The largest circle that leaves the numbers of the slots free, in radii of the ring. */
const widest = 0.52;

/** Each way to break the words into this many lines. */
function breaksOf(words: readonly string[], count: number): readonly (readonly string[])[] {
  if (count === 1) return [[words.join(' ')]];
  return words
    .slice(1)
    .flatMap((_, at) =>
      breaksOf(words.slice(at + 1), count - 1).map((rest) => [words.slice(0, at + 1).join(' '), ...rest]),
    );
}

/** A long line is broken in two, or in three if a name would be cut. */
export function whatIfCentre({ title, line }: WhatIf, drawn: Drawn): CentreShape {
  const { type, measure, layout } = drawn;
  const widthOf = (texts: readonly string[]) =>
    Math.max(...texts.map((text) => measure(text, 'plain', type.facts)));
  const isShort = widthOf([line]) * 0.85 <= chord(layout.geometry.client, type.title);
  const ways = (isShort ? [1, 2, 3] : [2, 3, 1]).flatMap((count) =>
    breaksOf(line.split(' '), count).toSorted((a, b) => widthOf(a) - widthOf(b)),
  );
  const centres = ways.map((details) => centreWith(title, details, widthOf(details), drawn));
  const shown = ({ lines }: CentreShape): number =>
    lines
      .slice(1)
      .map(({ text }) => text)
      .join(' ')
      .replaceAll('…', '').length;
  return centres.reduce((best, centre) => (shown(centre) > shown(best) ? centre : best));
}

/** The circle grows for lines of this width. */
function centreWith(
  title: string,
  details: readonly string[],
  width: number,
  { layout, ...letters }: Drawn,
): CentreShape {
  const { type } = letters;
  const { client, ring } = layout.geometry;
  const radius = Math.max(client, Math.min(ring * widest, width * 0.58));
  const drawn = { ...letters, layout: { ...layout, geometry: { ...layout.geometry, client: radius } } };
  const gap = type.title * (details.length > 2 ? 1 : 1.2);
  const top = (-gap * details.length) / 2;
  const below = details.map((text, at) => fitted('detail', text, top + gap * (at + 1), type.facts, drawn));
  const size = Math.min(...below.map((each) => each.size));
  const lines = [
    fitted('command', title, top, type.title, drawn),
    ...below.map((each) => ({ ...each, size })),
  ];
  return { radius, lines };
}
