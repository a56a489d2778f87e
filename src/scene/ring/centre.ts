// The text in the middle: the client's command, and one quiet line with the key's slot or with what became of the request.
// Boundary: pure; a long text is cut where the least is lost.
import { detailOf, seeksMaster } from '../diagram/exchange';
import type { Exchange, WhatIf } from '../diagram/stage';
import { shortened } from '../diagram/type';
import type { Drawn } from './pill';
import type { CentreLine, CentreShape } from './shapes';

/** Smaller letters cannot be read, px. */
const least = 9;
/** A circle below this radius has room for one word. */
const tiny = 24;
/** Below this radius, too little is left of a line that is cut. */
const small = 34;

/** A word, or an argument in quotes, which may have been cut short. */
const argument = /"(?:\\.|[^"\\])*"?|[^ ]+/g;

/** The room for letters in a circle at this distance from its middle: its width, less a margin at the edge. */
const chord = (radius: number, y: number) => 2 * Math.sqrt(Math.max(0, radius ** 2 - y ** 2)) * 0.9;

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

type Asked = Pick<Exchange, 'text' | 'program'>;

/** Each way to leave out the middle, the longest first. */
function withoutMiddle(key: string): string[] {
  const letters = Array.from(key);
  const ways = [key];
  for (let kept = letters.length - 2; kept > 2; kept--)
    ways.push(`${letters.slice(0, kept >> 1).join('')}…${letters.slice((kept >> 1) - kept).join('')}`);
  return ways;
}

/** The same with only the hash tag and the end of the key. */
function fromTag(key: string, tag: string): string[] {
  const at = key.indexOf(tag);
  const [head, rest] = [at > 0 ? `…${tag}` : tag, Array.from(key.slice(at + tag.length))];
  return [head + rest.join(''), ...rest.slice(2).map((_, cut) => `${head}…${rest.slice(cut + 2).join('')}`)];
}

/** Real programs have long keys, which mostly differ in their hash tags and at their ends. They are cut, rather than the letters made tiny. */
function shortKey(key: string, y: number, { layout, type, measure }: Drawn): string {
  const space = chord(layout.geometry.client, Math.abs(y) + type.title * 0.4);
  const fits = (text: string): boolean => measure(text, 'mono', Math.min(11, type.title * 0.8)) <= space;
  const ways = withoutMiddle(key);
  const shown = ways.find(fits) ?? ways.at(-1) ?? key;
  const [tag = ''] = /\{[^}]+\}/.exec(key) ?? [];
  return shown.includes(tag) ? shown : (fromTag(key, tag).find(fits) ?? shown);
}

/**
 * The command on one line, whole or without its last arguments. If that is too long, the verb stands above the key.
 * If a quiet line follows, both stand higher: it needs the room of the circle's middle too.
 */
function commandLines({ text, program }: Asked, y: number, drawn: Drawn, isFollowed: boolean): CentreLine[] {
  const { layout, type, measure } = drawn;
  const space = chord(layout.geometry.client, Math.abs(y) + type.title * 0.4);
  const [verb = '', key, ...more] = text.match(argument) ?? [];
  const short = more.length > 0 ? [`${verb} ${key} …`, `${verb} ${key}`] : [];
  const line = [text, ...short].find((each) => measure(each, 'mono', type.title * 0.85) <= space);
  if (line !== undefined || key === undefined) return [fitted('command', line ?? text, y, type.title, drawn)];
  const gap = type.title * 1.2;
  const lower = y + gap / (isFollowed ? 4 : 2);
  return [
    fitted('command', verb, lower - gap, type.title, drawn),
    fitted('command', program === undefined ? key : shortKey(key, lower, drawn), lower, type.title, drawn),
  ];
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
  return { idle: false, tone: 'quiet', radius, lines };
}

/** One word alone. A small circle grows for it. */
function wordCentre(
  word: string,
  largest: number,
  { layout, ...letters }: Drawn,
): Pick<CentreShape, 'lines' | 'radius'> {
  const { client, ring } = layout.geometry;
  const needed = Math.hypot(letters.measure(word, 'mono', least) / chord(1, 0), largest * 0.4);
  const radius = Math.max(client, Math.min(ring * widest, needed));
  const drawn = { ...letters, layout: { ...layout, geometry: { ...layout.geometry, client: radius } } };
  return { ...(radius > client && { radius }), lines: [fitted('command', word, 0, largest, drawn)] };
}

function requestLines(asked: Asked, detail: string, drawn: Drawn): CentreLine[] {
  const { type } = drawn;
  if (detail === '') return commandLines(asked, 0, drawn, false);
  const lines = commandLines(asked, type.title * -0.65, drawn, true);
  const below = Math.max(...lines.map(({ y }) => y)) + type.title * 1.35;
  return [...lines, fitted('detail', detail, below, type.facts, drawn)];
}

const isWhole = ({ text }: CentreLine): boolean => !/\S…$/.test(text);

export function centreOf(exchange: Exchange | null, drawn: Drawn): CentreShape {
  const { layout, texts, type } = drawn;
  const radius = layout.geometry.client;
  if (!exchange) return { idle: true, tone: 'quiet', ...wordCentre(texts.idle, type.facts, drawn) };
  const text = exchange.text
    .replace(seeksMaster, '$1') // the quiet line says what it asks
    .replace(/^(REPLICAOF NO) /i, '$1\u00a0'); // "REPLICAOF NO" alone would say nothing
  const { text: detail, tone } = detailOf(exchange, texts);
  if (radius >= small)
    return { idle: false, tone, lines: requestLines({ ...exchange, text }, detail, drawn) };
  const [verb = ''] = text.split(' ');
  const wordings = radius < tiny ? [] : detail === '' ? [text] : [text, verb];
  const lines = wordings
    .map((each) => requestLines({ text: each }, detail, drawn))
    .find((all) => all.every(isWhole));
  return { idle: false, tone, ...(lines ? { lines } : wordCentre(verb, type.title, drawn)) };
}
