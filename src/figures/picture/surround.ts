// The texts around the picture in a figure: the headline and its second line above, the time and the version
// below. Pure.
import { clock } from '../../i18n/index.ts';
import type { HeadlineText } from '../../i18n/index.ts';
import { NO_HEADLINE } from '../../runs/urls/query.ts';
import { headlineAt } from '../../runs/transcript/index.ts';
import { estimateTextWidth } from '../../scene/diagram/fontSizes.ts';
import type { SvgPrinter } from '../../scene/draw/svgPrinter.ts';
import { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';
import type { FigureOptions } from './figure.ts';
import { wrapText } from '../../scene/diagram/wrap.ts';

/** The default width of a figure, px: that of a README's text. */
const WIDTH = 760;
/** The width of a narrow figure, px: that of a phone. It is the default for a bare figure. */
export const NARROW = 350;
const FOOT = 30;
/** The height of a bare figure's header, px: two lines, as on a page. */
const BARE_HEAD = 46;
const MARGIN = 18;
const TOP = 14;

const headline = { face: 'strong', size: 24, line: 30, fill: 'ink', weight: 700 } as const;
const quiet = { face: 'plain', size: 15, line: 21, fill: 'quiet', weight: 400 } as const;
const caption = { face: 'strong', size: 15, line: 20, fill: 'ink', weight: 650 } as const;
const small = { size: 13, fill: 'quiet', weight: 400 } as const;

interface Letters {
  readonly size: number;
  readonly fill: string;
  readonly weight: number;
}

export const widthOf = ({ width, bare }: FigureOptions): number => width ?? (bare ? NARROW : WIDTH);

/** The room below the view, px. */
export const footHeight = ({ bare }: FigureOptions): number => (bare ? 0 : FOOT);

/** Returns the author's headline for an instant, if there is one, or else the run's own texts. */
export function authored(
  said: HeadlineText,
  at: number,
  { headline: given, marks = [] }: FigureOptions,
): HeadlineText {
  const own = headlineAt(marks, at) ?? (given === NO_HEADLINE ? null : given);
  return own ? { headline: own, line: '' } : said;
}

function linesOf(said: HeadlineText, options: FigureOptions) {
  const broken = (text: string, letters: typeof headline | typeof quiet | typeof caption) =>
    wrapText(text, widthOf(options) - MARGIN, (line) =>
      estimateTextWidth(line, letters.face, letters.size),
    ).map((line) => ({
      line,
      letters,
    }));
  if (options.headline === NO_HEADLINE) return [];
  if (options.bare) return broken(said.headline, caption);
  return [...broken(said.headline, headline), ...broken(said.line, quiet)];
}

/** The room above the view, px. */
export function headHeight(said: HeadlineText, options: FigureOptions): number {
  const lines = linesOf(said, options).reduce((sum, { letters }) => sum + letters.line, 0);
  return options.bare ? lines && Math.max(BARE_HEAD, lines + 6) : lines + TOP + 4;
}

function write(
  on: VirtualSvgElement,
  text: string,
  { size, fill, weight }: Letters,
  place: { x: number; y: number; 'text-anchor': string },
): void {
  const element = on.appendChild(new VirtualSvgElement('text'));
  const attributes = { ...place, 'font-size': size, 'font-weight': weight, fill: `var(--hs-${fill})` };
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.textContent = text;
}

/** Prints the SVG texts above and below the picture, for a figure that is `height` px high. */
export function surroundOf(
  said: HeadlineText,
  { at, height, versions }: { at: number; height: number; versions: string },
  printer: SvgPrinter,
  options: FigureOptions,
): string[] {
  const sheet = new VirtualSvgElement('g');
  const width = widthOf(options);
  const lines = linesOf(said, options);
  let top = options.bare ? (headHeight(said, options) - lines.length * caption.line) / 2 : TOP;
  for (const { line, letters } of lines) {
    write(sheet, line, letters, { x: width / 2, y: top + letters.size, 'text-anchor': 'middle' });
    top += letters.line;
  }
  if (options.bare) return printer.children(sheet);
  const y = height - 13;
  write(sheet, clock(at), { ...small, fill: 'ink' }, { x: MARGIN, y, 'text-anchor': 'start' });
  write(sheet, `${versions} · hashslot`, small, { x: width - MARGIN, y, 'text-anchor': 'end' });
  return printer.children(sheet);
}

const closed = (text: string): string => (/[.!?…]$/.test(text) ? text : `${text}.`);

/** Texts as one paragraph. */
export const paragraphOf = (...texts: readonly string[]): string =>
  texts.flatMap((text) => (text === '' ? [] : closed(text))).join(' ');
