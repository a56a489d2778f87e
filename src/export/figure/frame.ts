// What stands around every view of a run: the headline and the quiet line above it, the time and the version below. Pure.
import { clock } from '../../i18n';
import type { Said } from '../../i18n';
import { roughly } from '../../scene/diagram/type';
import type { Printer } from '../../scene/draw/print';
import { SheetElement } from '../../scene/draw/sheet';
import { wrap } from './wrap';

/** px. As wide as the text of a README. */
export const WIDTH = 760;
export const FOOT = 30;
const MARGIN = 18;
const TOP = 14;

const headline = { face: 'strong', size: 24, line: 30, fill: 'ink', weight: 700 } as const;
const quiet = { face: 'plain', size: 15, line: 21, fill: 'quiet', weight: 400 } as const;
const small = { size: 13, fill: 'quiet', weight: 400 } as const;

interface Letters {
  readonly size: number;
  readonly fill: string;
  readonly weight: number;
}

function linesOf(said: Said) {
  const broken = (text: string, letters: typeof headline | typeof quiet) =>
    wrap(text, WIDTH - MARGIN, (line) => roughly(line, letters.face, letters.size)).map((line) => ({
      line,
      letters,
    }));
  return [...broken(said.headline, headline), ...broken(said.line, quiet)];
}

/** The room above the view, px. */
export const headHeight = (said: Said): number =>
  linesOf(said).reduce((sum, { letters }) => sum + letters.line, TOP + 4);

function write(
  on: SheetElement,
  text: string,
  { size, fill, weight }: Letters,
  place: { x: number; y: number; 'text-anchor': string },
): void {
  const element = on.appendChild(new SheetElement('text'));
  const attributes = { ...place, 'font-size': size, 'font-weight': weight, fill: `var(--hs-${fill})` };
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.textContent = text;
}

/** The printed texts of a figure that is `height` px high. */
export function frameOf(
  said: Said,
  { at, height, versions }: { at: number; height: number; versions: string },
  printer: Printer,
): string[] {
  const sheet = new SheetElement('g');
  let top = TOP;
  for (const { line, letters } of linesOf(said)) {
    write(sheet, line, letters, { x: WIDTH / 2, y: top + letters.size, 'text-anchor': 'middle' });
    top += letters.line;
  }
  const y = height - 13;
  write(sheet, clock(at), { ...small, fill: 'ink' }, { x: MARGIN, y, 'text-anchor': 'start' });
  write(sheet, `${versions} · hashslot`, small, { x: WIDTH - MARGIN, y, 'text-anchor': 'end' });
  return printer.children(sheet);
}

const closed = (text: string): string => (/[.!?…]$/.test(text) ? text : `${text}.`);

/** Texts as one paragraph. */
export const paragraphOf = (...texts: readonly string[]): string =>
  texts.flatMap((text) => (text === '' ? [] : closed(text))).join(' ');
