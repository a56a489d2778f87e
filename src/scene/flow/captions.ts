// Computes the captions of Flow's strips, such as "3 writes lost", and the legend of their scale. A caption
// has a reserved place in its server's row, and is shortened to fit it. Pure.
import { shortestLossWording, writePilesIn } from '../diagram/dataTexts';
import { roundToTenth } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import type { StageInput } from '../diagram/input';
import { isServer } from '../../story/state/servers';
import type { TextShape, Tone } from '../diagram/shapes';
import type { WriteState } from '../../story/state/run';
import type { FlowAnnotations } from './annotations';
import type { FlowSceneRequest } from './clients';
import type { PlacedRow } from './layoutTypes';
import type { StripShape, StrokeShape, TileShape } from './shapes';
import { countWrites } from './tileGrid';

export interface Caption extends Pick<TextShape, 'tone' | 'pile'> {
  /** The tiles that the caption counts. */
  readonly tiles: readonly Pick<TileShape, 'x' | 'width'>[];
  /** The possible texts, longest first. */
  readonly wordings: readonly string[];
  /** The outline that the caption names. It is drawn only together with the caption. */
  readonly outline?: StrokeShape;
}

const catchUpTones = {
  behind: 'quiet',
  needsPartial: 'ink',
  pastBacklog: 'suspected',
  needsFull: 'suspected',
  gotPartial: 'agreed',
  gotFull: 'agreed',
} as const;

const pileStyles = {
  lost: { tone: 'failed', state: 'lost' },
  atRisk: { tone: 'suspected', state: 'at-risk' },
  unreplicated: { tone: 'quiet', state: 'only-here' },
} as const;

/** The distance between tiles and their caption from which a dotted line joins them, in em. */
const MIN_LEADER_EM = 4;
const BRACKET_HEIGHT_PX = 6;

const tilesIn = ({ tiles }: StripShape, wanted: WriteState): TileShape[] =>
  tiles.filter(({ state }) => state === wanted);

/** Returns the captions that count a server's lost, endangered and unreplicated writes. */
export const pileCaptions = (strip: StripShape, { input: { data, texts } }: FlowSceneRequest): Caption[] =>
  (data ? writePilesIn(data, texts) : [])
    .filter(({ name }) => name === strip.server)
    .map(({ kind, wordings, writes, keys }) => ({
      pile: kind,
      tone: pileStyles[kind].tone,
      tiles: tilesIn(strip, pileStyles[kind].state),
      wordings: [
        ...wordings,
        ...(kind === 'lost' && keys > 0 ? shortestLossWording({ writes, keys }, texts) : []),
      ].map((lines) => lines.join(' ')),
    }));

/**
 * Whether to show a server's finished resync. It is shown unless the headline is about something else, and
 * always when there are only few writes.
 */
export const isResyncShown = (server: string, { subject, data }: StageInput): boolean =>
  !subject ||
  subject.message === 'sync' ||
  (subject.link?.includes(server) ?? false) ||
  data?.tiles?.pace === 'few';

/**
 * Returns the captions for a strip's missing, resynced, dropped and moved writes, and for those that a master
 * has taken since its promotion, the most important first. `pileCaptions` covers lost, at-risk and
 * unreplicated writes.
 */
function tileCaptions(strip: StripShape, { input }: FlowSceneRequest): Caption[] {
  const { data, texts, nodes } = input;
  const { catchUp, tiles, server } = strip;
  const caption = (tone: Tone, counted: readonly TileShape[], wordings: readonly string[]): Caption[] =>
    counted.length > 0 ? [{ tone, tiles: counted, wordings }] : [];
  const isDone = catchUp === 'gotPartial' || catchUp === 'gotFull';
  const sent = isResyncShown(server, input) ? tiles.filter(({ isSent }) => isSent) : [];
  const gap = isDone ? sent : tilesIn(strip, 'missing');
  const isMaster = nodes.some(({ name, role }) => name === server && role === 'master');
  return [
    ...(catchUp ? caption(catchUpTones[catchUp], gap, texts.flow.catchUp[catchUp](countWrites(gap))) : []),
    ...(data?.lost.length ? caption('failed', tilesIn(strip, 'dropped'), [texts.flow.states.dropped]) : []),
    ...caption('quiet', tilesIn(strip, 'moved'), [texts.flow.states.moved]),
    ...caption('quiet', isMaster ? tiles.filter(({ hasDot }) => hasDot) : [], texts.flow.promoted),
  ];
}

/** Returns the caption of a replica whose link from its master is slow, or loses packets. */
function slowLinkCaption({ server, source, isDead }: StripShape, { input }: FlowSceneRequest): Caption[] {
  const master = input.nodes.filter(isServer).find(({ name }) => name === source);
  const link = master?.relations.slowLinks?.find(({ to }) => to === server);
  if (!link || isDead || master?.process === 'dead' || input.hidesConditions) return [];
  const { delay, packetLoss } = input.texts.flow;
  const wordings = link.delay === null ? packetLoss(Math.round(link.loss * 100)) : delay(link.delay);
  return [{ tone: 'suspected', tiles: [], wordings }];
}

/**
 * Whether the backlog decides what happens next: a replica has lost its connection, or old writes have left
 * the backlog.
 */
function isBacklogDecisive({ server }: StripShape, { input: { data, nodes } }: FlowSceneRequest): boolean {
  const follows = (name: string) =>
    nodes.filter(isServer).some((node) => node.name === name && node.master === server);
  return (data?.tiles?.rows ?? []).some(({ name, backlog, catchUp }) =>
    name === server ? (backlog?.from ?? 0) > 0 : catchUp && catchUp.kind !== 'behind' && follows(name),
  );
}

function backlogCaption({ backlog }: StripShape, { input }: FlowSceneRequest): Caption[] {
  const word = input.texts.flow.backlog;
  if (!backlog || !word) return [];
  const [left, right, top, bottom] = [backlog.left, backlog.right, backlog.top, backlog.bottom].map(
    roundToTenth,
  );
  const path = `M${left},${top}H${right}V${bottom}H${left}Z`;
  const tiles = [{ x: backlog.left, width: backlog.right - backlog.left }];
  return [{ tone: 'agreed', tiles, wordings: [word], outline: { kind: 'backlog', path, tone: 'agreed' } }];
}

/** Returns the captions for a server's strip of write tiles, the most important first. */
export function captionsOf(strip: StripShape, request: FlowSceneRequest): Caption[] {
  const counts = [...pileCaptions(strip, request), ...tileCaptions(strip, request)];
  const urgent = counts.filter(({ tone }) => tone !== 'quiet');
  const slowLink = slowLinkCaption(strip, request);
  if (urgent.length > 0) return [...urgent, ...slowLink];
  const backlog = backlogCaption(strip, request);
  const { isBare, data } = request.input;
  const hasCountableWrites = !isBare && data?.tiles?.pace === 'few';
  return isBacklogDecisive(strip, request)
    ? [...slowLink, ...backlog, ...counts.slice(0, 1)]
    : [...slowLink, ...counts.slice(0, 1), ...(hasCountableWrites ? backlog : [])];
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
function fitCaptions(captions: readonly Caption[], box: Box, { type, measure }: FlowSceneRequest) {
  const maxLines = box.bottom - box.top >= 2 * type.line - 0.01 ? 2 : 1;
  const lines: { caption: Caption; text: string; width: number }[] = [];
  for (const caption of captions) {
    const widthOf = (text: string): number =>
      measure(text, caption.tone === 'quiet' ? 'plain' : 'strong', type.facts);
    const fitting = caption.wordings
      .flatMap((text) => [[text], ...twoLineWraps(text)])
      .filter((each) => lines.length + each.length <= maxLines)
      .find((each) => each.every((text) => widthOf(text) <= box.right - box.left));
    lines.push(...(fitting ?? []).map((text) => ({ caption, text, width: widthOf(text) })));
  }
  return lines;
}

/**
 * Positions captions in the box that a row reserves for them. If that box is to the right of the strip, a
 * dotted line joins the first caption to its tiles when they are far away. A bracket marks the tiles instead
 * if the caption is below the strip, or if they are lost and other tiles follow them.
 */
export function placeCaptions(
  captions: readonly Caption[],
  strip: StripShape,
  { caption: box }: PlacedRow,
  request: FlowSceneRequest,
): FlowAnnotations {
  const { layout, type } = request;
  const lines = box ? fitCaptions(captions, box, request) : [];
  const [first] = lines;
  if (!box || !first) return { texts: [], strokes: [] };
  const { tiles, tone, outline, pile } = first.caption;
  const isBelow = layout.sizes.caption === null;
  const left = Math.min(...tiles.map(({ x }) => x));
  const right = Math.max(...tiles.map(({ x, width }) => x + width));
  const middle = (box.top + box.bottom) / 2;
  const underTiles = Math.min(box.right - first.width, (left + right - first.width) / 2);
  const texts = lines.map(({ caption, text }, at): TextShape => ({
    key: `caption ${strip.key} ${at}`,
    captionOf: strip.server,
    text,
    tone: caption.tone,
    pile: caption.pile,
    isStrong: caption.tone !== 'quiet',
    size: type.facts,
    anchor: 'start',
    x: isBelow && tiles.length > 0 ? Math.max(box.left, underTiles) : box.left,
    y: middle + (at - (lines.length - 1) / 2) * type.line,
  }));
  const strokes = [...new Set(lines.flatMap(({ caption }) => caption.outline ?? []))];
  if (tiles.length === 0) return { texts, strokes };
  const isLast = strip.tiles.every(({ x }) => x < right);
  if (isBelow ? !outline : pile === 'lost' && !isLast) {
    const path = `M${roundToTenth(left)},${roundToTenth(strip.box.bottom + BRACKET_HEIGHT_PX - 4)}v3H${roundToTenth(right)}v-3`;
    strokes.push({ kind: 'bracket', path, tone });
  }
  if (!isBelow && isLast && box.left - right > MIN_LEADER_EM * type.facts) {
    const path = `M${roundToTenth(right + type.facts * 0.7)},${roundToTenth(middle)}H${roundToTenth(box.left - type.facts * 0.6)}`;
    strokes.push({ kind: 'leader', path, tone });
  }
  return { texts, strokes };
}

/** Returns the legend above the strips, which says how many writes a tile stands for. */
export function scaleLegend(strips: readonly StripShape[], request: FlowSceneRequest): TextShape[] {
  const { input, layout, type, measure } = request;
  const [island] = layout.islands;
  const writesPerTile = strips.find(({ tiles }) => tiles.some(({ place }) => place >= 0))?.writesPerTile ?? 1;
  // Without a legend, the number on a head could be taken for keys.
  const countsFolded = strips.some(({ tiles }) =>
    tiles.some(({ place, text }) => place < 0 && text.startsWith('+')),
  );
  if (!island || (writesPerTile === 1 && !countsFolded)) return [];
  const { isWide, strip, right, label, tile } = layout.sizes;
  const text = input.texts.flow.scale(writesPerTile);
  const width = measure(text, 'plain', type.mono);
  if (width > right - (layout.disk ? label : 0)) return [];
  const isBoxed = layout.islands.length > 1 || layout.zones.length > 0 || layout.disk !== undefined;
  const isOpenAbove = isWide && !isBoxed && island.sentinels.length === 0;
  const above = isOpenAbove ? (island.rows[0]?.y ?? 0) - tile / 2 - 6 : island.box.top - 3;
  const x = Math.min(layout.disk ? Infinity : strip, right - width);
  const y = above - type.line / 2;
  return [{ key: 'scale', text, tone: 'quiet', isStrong: false, size: type.mono, anchor: 'start', x, y }];
}
