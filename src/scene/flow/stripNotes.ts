// Computes the text at Flow's strips: one note for each strip on what matters most about it (such as lost
// writes), and the caption of their scale. Pure.
import { labelLineBoxes } from '../diagram/textBounds';
import { roundToTenth } from '../diagram/geometry';
import { isServer } from '../../story/state/servers';
import type { NodeShape, TextShape, Tone } from '../diagram/shapes';
import type { WriteState } from '../../story/state/run';
import type { FlowSceneRequest } from './clients';
import type { PlacedRow } from './layoutTypes';
import type { StripShape, TileShape } from './shapes';
import { isLostTile, countWrites } from './stretches';
import type { FlowAnnotations } from './annotations';

interface StripNote extends Pick<TextShape, 'tone' | 'pile'> {
  readonly tiles: readonly Pick<TileShape, 'x' | 'width'>[];
  /** The possible texts, longest first. */
  readonly wordings: readonly string[];
}

const joinLines = (wordings: readonly (readonly string[])[]): string[] =>
  wordings.map((lines) => lines.join(' '));

const catchUpTones = {
  behind: 'quiet',
  needsPartial: 'ink',
  pastBacklog: 'suspected',
  needsFull: 'suspected',
  gotPartial: 'agreed',
  gotFull: 'agreed',
} as const;

/**
 * Returns a note on the writes that a replica lacks, or that a resync has just sent. Null if there are none.
 */
function catchUpNote({ catchUp, tiles: all }: StripShape, { input }: FlowSceneRequest): StripNote | null {
  const isDone = catchUp === 'gotPartial' || catchUp === 'gotFull';
  const tiles = all.filter(({ state, isSent }) => (isDone ? isSent : state === 'missing'));
  if (!catchUp || tiles.length === 0) return null;
  return {
    tone: catchUpTones[catchUp],
    tiles,
    wordings: input.texts.flow.catchUp[catchUp](countWrites(tiles)),
  };
}

/**
 * Returns the most important note for a strip, or null. Lost writes are mentioned for as long as the data has
 * them.
 */
function mostImportantNote(strip: StripShape, request: FlowSceneRequest): StripNote | null {
  const { key, tiles } = strip;
  const { input } = request;
  const { data, texts } = input;
  const inState = (wanted: WriteState) => tiles.filter(({ state }) => state === wanted);
  const forThisServer = <T extends { readonly name: string }>(all: readonly T[] = []) =>
    all.find(({ name }) => name === key);
  const atRisk = forThisServer(data?.atRisk);
  const lost = forThisServer(data?.lost);
  const unreplicated = forThisServer(data?.unreplicated);
  if (atRisk) {
    const wordings = joinLines(texts.data.atRisk(atRisk.writes, atRisk.isOnDisk));
    return { pile: 'atRisk', tone: 'suspected', tiles: inState('at-risk'), wordings };
  }
  if (lost) {
    const isSum = data?.hasLostAgain === true;
    const wordings = joinLines(
      texts.data.lost(lost.writes, lost.keys).map((lines) => (isSum ? texts.data.inAll(lines) : lines)),
    );
    return { pile: 'lost', tone: 'failed', tiles: inState('lost'), wordings };
  }
  const catchUp = catchUpNote(strip, request);
  if (catchUp) return catchUp;
  if (data?.lost.length && inState('dropped').length > 0)
    return { tone: 'failed', tiles: tiles.filter(isLostTile), wordings: [texts.flow.states.dropped] };
  if (unreplicated) {
    const wordings = joinLines(
      texts.data.unreplicated(unreplicated.writes, unreplicated.isPartial ? '+' : ''),
    );
    return { pile: 'unreplicated', tone: 'quiet', tiles: inState('only-here'), wordings };
  }
  const moved = inState('moved');
  if (moved.length > 0) return { tone: 'quiet', tiles: moved, wordings: [texts.flow.states.moved] };
  const dotted = tiles.filter(({ hasDot }) => hasDot);
  const isMaster = input.nodes.some((node) => node.name === key && node.role === 'master');
  return isMaster && dotted.length > 0
    ? { tone: 'quiet', tiles: dotted, wordings: texts.flow.promoted }
    : null;
}

/**
 * Places a note below its tiles, with a bracket. In a low row it goes after the label or after the tiles. It
 * is left out if no wording fits.
 */
function placeNote(
  note: StripNote | null,
  strip: StripShape,
  row: PlacedRow,
  nodes: readonly NodeShape[],
  request: FlowSceneRequest,
): FlowAnnotations {
  const { layout, type, measure } = request;
  const { hasNotes, isWide } = layout.sizes;
  if (!note) return { texts: [], strokes: [] };
  const { tone, pile, tiles, wordings } = note;
  const { box } = strip;
  const label = nodes.find(({ name }) => name === strip.key)?.label;
  const taken = isWide
    ? strip.tiles.map(({ x, width }) => x + width)
    : (label ? labelLineBoxes(label, request) : []).map(({ right }) => right);
  const [from, to] = hasNotes
    ? [box.left, box.right]
    : [Math.max(box.left, ...taken) + 8, isWide ? box.right : row.label.right];
  const isStrong = tone !== 'quiet';
  const widthOf = (text: string): number => measure(text, isStrong ? 'strong' : 'plain', type.facts);
  const text = wordings.find((each) => widthOf(each) <= to - from);
  if (text === undefined) return { texts: [], strokes: [] };
  const shape = { key: `note ${strip.key}`, text, tone, pile, isStrong, size: type.facts };
  if (!hasNotes) {
    const at = isWide
      ? { x: from, y: row.y, anchor: 'start' as const }
      : { x: to, y: row.label.bottom - type.line / 2, anchor: 'end' as const };
    return { texts: [{ ...shape, ...at }], strokes: [] };
  }
  const left = tiles.length > 0 ? Math.min(...tiles.map(({ x }) => x)) : box.left;
  const right = Math.max(left, ...tiles.map(({ x, width }) => x + width));
  const half = widthOf(text) / 2;
  const drop = Math.min(11, layout.sizes.tile * 0.3);
  const x = Math.max(from + half, Math.min(to - half, (left + right) / 2));
  const path = `M${roundToTenth(left)},${roundToTenth(box.bottom + drop - 4)}v4H${roundToTenth(right)}v-4`;
  return {
    texts: [{ ...shape, anchor: 'middle', x, y: box.bottom + drop + type.line * 0.62 }],
    strokes: right > left ? [{ kind: 'bracket', path, tone }] : [],
  };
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

/**
 * Returns the texts and lines at a strip: its note, and the outline of its backlog. A backlog is drawn only
 * together with its name. If there is no room for both, the note gives way, unless it matters more.
 */
export function stripAnnotations(
  strip: StripShape,
  row: PlacedRow,
  nodes: readonly NodeShape[],
  request: FlowSceneRequest,
): FlowAnnotations {
  const { input, layout, type, measure } = request;
  const note = mostImportantNote(strip, request);
  const noteOnly = placeNote(note, strip, row, nodes, request);
  const { backlog } = strip;
  const word = input.texts.flow.backlog;
  const [noteText] = noteOnly.texts;
  if (!backlog || !word || (note && note.tone !== 'quiet')) return noteOnly;
  if (input.isBare && !isBacklogDecisive(strip, request)) return noteOnly;
  const { left, right, top, bottom } = backlog;
  const path = `M${roundToTenth(left)},${roundToTenth(top)}H${roundToTenth(right)}V${roundToTenth(bottom)}H${roundToTenth(left)}Z`;
  const outline = { kind: 'backlog', path, tone: 'agreed' } as const;
  const backlogNote: StripNote = {
    tone: 'agreed',
    tiles: [{ x: left, width: right - left }],
    wordings: [word],
  };
  const [name] = placeNote(backlogNote, strip, row, nodes, request).texts;
  if (!name) return noteOnly;
  if (!noteText || isBacklogDecisive(strip, request)) return { texts: [name], strokes: [outline] };
  const half = measure(noteText.text, 'plain', type.facts) / 2;
  const x = Math.max(noteText.x, left + measure(word, 'strong', type.facts) + type.facts + half);
  if (!layout.sizes.hasNotes || x + half > strip.box.right) return noteOnly;
  return {
    texts: [
      { ...name, key: `backlog ${strip.key}`, anchor: 'start', x: left },
      { ...noteText, x },
    ],
    strokes: [outline, ...noteOnly.strokes],
  };
}

/**
 * Returns the caption above the first strip, which says that tiles are writes and not keys. It is shown only
 * when tiles bundle many writes.
 */
export function scaleCaption(
  strips: readonly StripShape[],
  { input, layout, type }: FlowSceneRequest,
): TextShape[] {
  const { data, texts } = input;
  const [island] = layout.islands;
  const [first] = island?.rows ?? [];
  if (!data?.tiles || !island || !first || strips.length === 0) return [];
  const { isWide, strip, right, tile } = layout.sizes;
  if (!isWide && layout.islands.length === 1 && island.sentinels.length > 0) return []; // their line runs there
  const isBundled =
    data.tiles.pace !== 'few' && strips.some(({ tiles }) => tiles.some(({ place }) => place >= 0));
  const text = isBundled ? texts.flow.scale : '';
  const above = isWide ? first.y - tile / 2 - 4 : first.label.top;
  const y =
    (layout.islands.length > 1 || layout.zones.length > 0 ? island.box.top - 2 : above) - type.line / 2;
  const place = isWide ? { x: strip, anchor: 'start' as const } : { x: right, anchor: 'end' as const };
  const tone: Tone = 'quiet';
  return text ? [{ key: 'scale', text, tone, isStrong: false, size: type.mono, y, ...place }] : [];
}
