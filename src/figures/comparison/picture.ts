// The picture of a comparison: a person's title, both worlds under their names, and the result.
// Boundary: the same input gives the same SVG. The page makes a PNG of it.
import { clock } from '../../i18n/index.ts';
import { takeAlongTextsOf } from '../../i18n/lazy/takeAlong.ts';
import type { Both } from '../../runs/comparison/result.ts';
import { NO_HEADLINE } from '../../runs/urls/query.ts';
import type { StageViewName } from '../../runs/urls/query.ts';
import { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';
import { stagePrinter } from '../../scene/stage/still.ts';
import { views } from '../picture/index.ts';
import type { Figure, FigureOptions, FigureRun } from '../picture/index.ts';
import { footHeight, paragraphOf } from '../picture/surround.ts';
import type { Work } from '../picture/work.ts';
import { drawResultCard } from './resultCard.ts';
import type { DescribedResult } from './resultCard.ts';
import { addBox, addText } from './sheet.ts';
import { sideLetters } from '../../export/comparison/sides.ts';

export interface PictureOptions extends Pick<FigureOptions, 'words' | 'theme' | 'follow'> {
  readonly title?: string;
  readonly names: Both<string>;
  readonly view: StageViewName;
  /** Null while the comparison has no result. Each world then has its own headline. */
  readonly described: DescribedResult | null;
}

const WIDTH = 1200;
const MARGIN = 28;
const WORLD_WIDTH = (WIDTH - 2 * MARGIN) / 2;

/** Draws both worlds with one scale of squares or tiles, for `comparisonPicture`. Each `draw` needs an engine of its own. */
export async function worldStills(
  runs: Both<FigureRun>,
  { view, words, theme, follow, described }: PictureOptions,
  draw: (work: Work<Figure>) => Promise<Figure> | Figure,
): Promise<Both<Figure>> {
  const options = { words, theme, follow, width: WORLD_WIDTH, headline: described && NO_HEADLINE };
  const still = async (side: 0 | 1, leastScale?: number) =>
    draw(views[view].still(runs[side], { ...options, leastScale, isCompared: true }));
  const [a, b] = await Promise.all([still(0), still(1)]);
  if (!a.ownScale || !b.ownScale || a.ownScale === b.ownScale) return [a, b];
  return a.ownScale < b.ownScale ? [await still(0, b.ownScale), b] : [a, await still(1, a.ownScale)];
}

/** Puts the stills of both worlds together. `at` is the instant (µs) that they show. */
export function comparisonPicture(worlds: Both<Figure>, at: number, options: PictureOptions): Figure {
  const { words, theme = 'light', title = '', names, described } = options;
  const texts = takeAlongTextsOf(words);
  // A setting's value stays on the line of its name.
  const labelOf = (side: 0 | 1): string =>
    [sideLetters[side], names[side].replaceAll(/ (?=\d+\b)/g, '\u00a0')].filter(Boolean).join(' · ');
  const labels = [labelOf(0), labelOf(1)] as const;
  const sheet = new VirtualSvgElement('g');
  const across = (y: number) => ({ x: MARGIN, y, width: WIDTH - 2 * MARGIN });
  const leftOf = (side: number): number => MARGIN + side * WORLD_WIDTH;

  const top = title
    ? addText(sheet, title, across(20), { size: 30, isStrong: true, isCentred: true }) + 18
    : 22;
  const belowLabels = labels.map((label, side) =>
    addText(
      sheet,
      label,
      { x: leftOf(side) + 12, y: top, width: WORLD_WIDTH - 24 },
      { size: 20, isStrong: true, isCentred: true },
    ),
  );
  const worldsTop = Math.ceil(Math.max(...belowLabels));
  // The frame around a world crops its footer, since the picture has one for both.
  const heights = worlds.map(({ height }) => height - footHeight({ words }));
  const stills = worlds.map(
    ({ svg }, side) =>
      `<svg x="${leftOf(side)}" y="${worldsTop}" width="${WORLD_WIDTH}" height="${heights[side]}">${svg}</svg>`,
  );
  let y = worldsTop + Math.max(...heights);
  addBox(sheet, { x: WIDTH / 2, y: top, width: 1 }, y - top, 'hairline');
  if (described) y = drawResultCard(sheet, { ...described, labels, texts }, across(y + 12));
  const versions = [...new Set(worlds.map((world) => world.versions))].join(', ');
  const footer = `${texts.worldsAt(clock(at))} · ${texts.source(versions)}`;
  const size = {
    width: WIDTH,
    height: Math.ceil(
      addText(sheet, footer, across(y + 12), { size: 14, colour: 'quiet', isCentred: true }) + 14,
    ),
  };

  const printer = stagePrinter(theme);
  const headline = title || (described?.text.sentence ?? labels.join(', '));
  const alt = described
    ? paragraphOf(described.text.sentence, described.text.detail)
    : paragraphOf(...worlds.map((world) => world.alt));
  const body = [...stills, ...printer.children(sheet)].join('');
  const svg = printer.file({ ...size, title: headline, description: alt, language: words.language, body });
  return { ...size, svg, title: headline, alt, hash: null };
}
