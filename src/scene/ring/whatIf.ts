// Lays out the text in the middle of the ring that describes a hypothetical ("what if") failure. Pure.
import type { WhatIf } from '../diagram/stage';
import { shortened } from '../diagram/type';
import type { Drawn } from './pill';
import type { CentreLine, CentreShape } from './shapes';

/**
 * Returns the width available for text in a circle, at distance `y` from its middle: the chord, less a
 * margin.
 */
const chord = (radius: number, y: number) => 2 * Math.sqrt(Math.max(0, radius ** 2 - y ** 2)) * 0.9;

/** The smallest readable font size, in px. */
const least = 9;

/**
 * Returns a line with its font shrunk to fit the circle. If it does not fit at the smallest size, it is
 * truncated.
 */
function fitted(
  kind: CentreLine['kind'],
  text: string,
  y: number,
  maxSize: number,
  context: Drawn,
): CentreLine {
  const { layout, measure } = context;
  const face = kind === 'command' ? 'mono' : 'plain';
  const space = chord(layout.geometry.client, Math.abs(y) + maxSize * 0.4);
  const size = Math.max(
    Math.min(context.type.least ?? least, maxSize),
    Math.min(maxSize, (maxSize * space) / measure(text, face, maxSize)),
  );
  return { kind, text: shortened(text, space + 0.5, face, size, measure), size, y };
}

/** The radius of the largest circle that leaves the slot numbers free, in ring radii. */
const widest = 0.52;

/** Returns every way to break the words into `count` lines. */
function breaksOf(words: readonly string[], count: number): readonly (readonly string[])[] {
  if (count === 1) return [[words.join(' ')]];
  return words
    .slice(1)
    .flatMap((_, at) =>
      breaksOf(words.slice(at + 1), count - 1).map((rest) => [words.slice(0, at + 1).join(' '), ...rest]),
    );
}

/**
 * Returns the circle and the lines of text for a hypothetical failure. A long line is broken in two, or in
 * three if a name would be truncated.
 */
export function whatIfCentre({ title, line }: WhatIf, context: Drawn): CentreShape {
  const { type, measure, layout } = context;
  const widthOf = (texts: readonly string[]) =>
    Math.max(...texts.map((text) => measure(text, 'plain', type.facts)));
  const isShort = widthOf([line]) * 0.85 <= chord(layout.geometry.client, type.title);
  const breakings = (isShort ? [1, 2, 3] : [2, 3, 1]).flatMap((count) =>
    breaksOf(line.split(' '), count).toSorted((a, b) => widthOf(a) - widthOf(b)),
  );
  const candidates = breakings.map((details) => centreWith(title, details, widthOf(details), context));
  const visibleChars = ({ lines }: CentreShape): number =>
    lines
      .slice(1)
      .map(({ text }) => text)
      .join(' ')
      .replaceAll('…', '').length;
  return candidates.reduce((best, centre) => (visibleChars(centre) > visibleChars(best) ? centre : best));
}

/** Lays out a title and detail lines in a circle, which grows to fit lines that are `width` px wide. */
function centreWith(
  title: string,
  details: readonly string[],
  width: number,
  { layout, ...letters }: Drawn,
): CentreShape {
  const { type } = letters;
  const { client, ring } = layout.geometry;
  const radius = Math.max(client, Math.min(ring * widest, width * 0.58));
  const context = { ...letters, layout: { ...layout, geometry: { ...layout.geometry, client: radius } } };
  const gap = type.title * (details.length > 2 ? 1 : 1.2);
  const top = (-gap * details.length) / 2;
  const below = details.map((text, at) => fitted('detail', text, top + gap * (at + 1), type.facts, context));
  const size = Math.min(...below.map((each) => each.size));
  const lines = [
    fitted('command', title, top, type.title, context),
    ...below.map((each) => ({ ...each, size })),
  ];
  return { radius, lines };
}
