// Places the captions of a strip in the room that its row reserves for them: on brackets under their tiles, or
// in a low row to the right of the strip or the label. A caption is shortened to fit. Pure.
import type { Typography } from '../diagram/fontSizes.ts';
import { roundToTenth } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { TextShape } from '../diagram/shapes.ts';
import type { FlowAnnotations } from './annotations.ts';
import type { FlowSceneRequest } from './clients.ts';
import type { PlacedRow } from './layoutTypes.ts';
import { BRACKET_EM } from './plan.ts';
import type { Caption, StripShape, StrokeShape } from './shapes.ts';

type Span = Pick<Box, 'left' | 'right'>;

/** The server and the strip that captions belong to. */
type CaptionOwner = Pick<StripShape, 'key' | 'server'>;

interface CaptionLine extends Pick<TextShape, 'text' | 'x' | 'y'> {
  readonly caption: Caption;
}

/** The distance between tiles and their caption from which a dotted line joins them, in em. */
const MIN_LEADER_EM = 4;
/** The widest gap between two tiles that share a bracket, in px. */
const MAX_GAP_PX = 9;

const widthOf = (text: string, { tone }: Caption, { type, measure }: Typography): number =>
  measure(text, tone === 'quiet' ? 'plain' : 'strong', type.facts);

const overlap = (a: Span, b: Span): boolean => a.left < b.right && b.left < a.right;

/** Returns the span of each group of neighbouring tiles that a caption counts. */
function spansOf({ tiles }: Caption): Span[] {
  const spans: Span[] = [];
  for (const { x, width } of tiles) {
    const joined = x - (spans.at(-1)?.right ?? -Infinity) <= MAX_GAP_PX ? spans.pop() : undefined;
    spans.push({ left: joined?.left ?? x, right: x + width });
  }
  return spans;
}

/** Returns the brackets under a caption's tiles, in the `room` (px) below `top`. */
function bracketsOf(caption: Caption, top: number, room: number): StrokeShape[] {
  const [y, depth] = [top + room * 0.4, room * 0.45].map(roundToTenth);
  return spansOf(caption).map(({ left, right }) => ({
    kind: 'bracket',
    path: `M${roundToTenth(left)},${y}v${depth}H${roundToTenth(right)}v-${depth}`,
    tone: caption.tone,
  }));
}

const textsOf = (lines: readonly CaptionLine[], owner: CaptionOwner, { type }: Typography): TextShape[] =>
  lines.map(({ caption: { tone, pile }, ...line }, at) => ({
    ...line,
    key: `caption ${owner.key} ${at}`,
    captionOf: owner.server,
    tone,
    pile,
    isStrong: tone !== 'quiet',
    size: type.facts,
    anchor: 'start',
  }));

/**
 * Hangs captions under their tiles, which end at the `bottom` of `room`. A caption is left out if a more
 * important one has its tiles, or its place.
 */
export function hangCaptions(
  captions: readonly Caption[],
  owner: CaptionOwner,
  room: Span & Pick<Box, 'bottom'>,
  request: FlowSceneRequest,
): FlowAnnotations {
  const { type } = request;
  const gap = BRACKET_EM * type.facts;
  const y = room.bottom + gap + type.line / 2;
  const lines: (CaptionLine & Span)[] = [];
  for (const caption of captions) {
    const tiles = spansOf(caption).at(-1);
    const taken = caption.outline ? [] : lines.flatMap((line) => spansOf(line.caption));
    if (tiles && taken.some((span) => overlap(span, tiles))) continue;
    const candidates = caption.wordings.flatMap((text) => {
      const width = widthOf(text, caption, request);
      const centred = tiles ? Math.min(room.right - width, (tiles.left + tiles.right - width) / 2) : 0;
      const beside = lines.flatMap(({ left, right }) => [right + type.facts, left - type.facts - width]);
      return [Math.max(room.left, centred), ...beside].map((left) => ({
        text,
        left,
        right: left + width,
      }));
    });
    const found = candidates.find(
      (span) =>
        span.left >= room.left &&
        span.right <= room.right + 0.01 &&
        overlap(span, tiles ?? span) &&
        lines.every(
          ({ left, right }) => !overlap(span, { left: left - type.facts + 1, right: right + type.facts - 1 }),
        ),
    );
    if (found) lines.push({ ...found, caption, x: found.left, y });
  }
  return {
    texts: textsOf(
      lines.map(({ caption, text, x }) => ({ caption, text, x, y })),
      owner,
      request,
    ),
    strokes: lines.flatMap(({ caption }) => caption.outline ?? bracketsOf(caption, room.bottom, gap)),
  };
}

/** Returns the ways to break a text into two lines: after a colon first, and then the most even. */
function twoLineWraps(text: string): string[][] {
  const words = text.split(' ');
  const longerLine = (lines: readonly string[]): number => Math.max(...lines.map(({ length }) => length));
  const breaksAtColon = ([first]: readonly string[]): number => Number(first?.endsWith(':'));
  return words
    .slice(1)
    .map((_, at) => [words.slice(0, at + 1).join(' '), words.slice(at + 1).join(' ')])
    .sort((a, b) => breaksAtColon(b) - breaksAtColon(a) || longerLine(a) - longerLine(b));
}

/**
 * Returns the lines of text that fit a box: the longest fitting text of the first caption, and then the next
 * caption if a line is left.
 */
function fitCaptions(captions: readonly Caption[], box: Box, letters: Typography): CaptionLine[] {
  const { line } = letters.type;
  const maxLines = box.bottom - box.top >= 2 * line - 0.01 ? 2 : 1;
  const lines: Pick<CaptionLine, 'caption' | 'text'>[] = [];
  for (const caption of captions) {
    const fitting = caption.wordings
      .flatMap((text) => [[text], ...twoLineWraps(text)])
      .filter((each) => lines.length + each.length <= maxLines)
      .find((each) => each.every((text) => widthOf(text, caption, letters) <= box.right - box.left));
    lines.push(...(fitting ?? []).map((text) => ({ caption, text })));
  }
  const top = (box.top + box.bottom - (lines.length - 1) * line) / 2;
  return lines.map((each, at) => ({ ...each, x: box.left, y: top + at * line }));
}

/**
 * Positions the captions of a strip. If they are to its right, a dotted line joins the first one to distant
 * tiles. A bracket marks its tiles instead if they were lost or resynced, and other tiles follow them.
 */
export function placeCaptions(
  captions: readonly Caption[],
  strip: StripShape,
  { caption: box }: PlacedRow,
  request: FlowSceneRequest,
): FlowAnnotations {
  const { layout, type } = request;
  if (!box) return { texts: [], strokes: [] };
  if (layout.sizes.hasCaptionLine)
    return hangCaptions(captions, strip, { ...box, bottom: strip.box.bottom }, request);
  const { isWide } = layout.sizes;
  // Beside a label, a caption ends where its tiles do, if that leaves room for the label.
  const lines = fitCaptions(captions, box, request).map((line) => {
    const width = widthOf(line.text, line.caption, request);
    const end = Math.max(box.left + 3 * type.facts + width, spansOf(line.caption).at(-1)?.right ?? 0);
    return isWide ? line : { ...line, x: Math.min(box.right, end) - width };
  });
  const texts = textsOf(lines, strip, request);
  const strokes = [...new Set(lines.flatMap(({ caption }) => caption.outline ?? []))];
  const first = lines[0]?.caption;
  const right = first && spansOf(first).at(-1)?.right;
  if (!first || right === undefined) return { texts, strokes };
  const isLast = strip.tiles.every(({ x }) => x < right);
  if (first.needsBracket || (!isLast && !first.outline && (first.pile === 'lost' || first.tone === 'agreed')))
    strokes.push(...bracketsOf(first, strip.box.bottom, 0.4 * type.facts));
  if (isWide && isLast && box.left - right > MIN_LEADER_EM * type.facts) {
    const y = roundToTenth((box.top + box.bottom) / 2);
    const path = `M${roundToTenth(right + type.facts * 0.7)},${y}H${roundToTenth(box.left - type.facts * 0.6)}`;
    strokes.push({ kind: 'leader', path, tone: first.tone });
  }
  return { texts, strokes };
}

/**
 * Positions the captions of a strip, and returns them with the strip. A count of lost or endangered writes that has
 * no room takes the place of the tiles. In the narrowest row it is a bare number, and the tiles stay to explain it.
 */
export function captionedStrip(
  captions: readonly Caption[],
  strip: StripShape,
  row: PlacedRow,
  request: FlowSceneRequest,
): FlowAnnotations & { readonly strip: StripShape } {
  const placed = { strip, ...placeCaptions(captions, strip, row, request) };
  const loss = captions.find(({ pile }) => pile === 'lost' || pile === 'atRisk');
  if (!loss || !row.caption || placed.texts.some(({ pile }) => pile === loss.pile)) return placed;
  const room = { ...strip.box, right: row.caption.right };
  const lines = request.layout.sizes.hasCaptionLine ? [] : fitCaptions([loss], room, request);
  if (lines.length > 0)
    return { strip: { ...strip, tiles: [] }, texts: textsOf(lines, strip, request), strokes: [] };
  const wordings = loss.wordings.at(-1)?.match(/\d[\d,+]*/) ?? [];
  return { strip, ...placeCaptions([{ ...loss, wordings }], strip, row, request) };
}
