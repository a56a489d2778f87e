// The words at the strips of Flow: a note on what matters most about each, and the caption of their scale. Pure.
import { boxesOf } from '../diagram/gaps';
import { rounded } from '../diagram/geometry';
import { shownName } from '../diagram/marks';
import type { NodeShape, Tone } from '../diagram/shapes';
import { storesIn } from '../diagram/data';
import type { WriteState } from '../run';
import type { FlowRequest } from './clients';
import type { PlacedRow } from './places';
import type { StripShape, TextShape, TileShape } from './shapes';
import type { Words } from './words';

interface Note extends Pick<TextShape, 'tone' | 'pile'> {
  readonly tiles: readonly TileShape[];
  /** The longest first. */
  readonly wordings: readonly string[];
}

const joined = (wordings: readonly (readonly string[])[]): string[] =>
  wordings.map((lines) => lines.join(' '));

/** The one thing that matters most about a strip. Lost writes are named for as long as the ring shows their pile. */
function noteOf({ key, server, tiles }: StripShape, { input }: FlowRequest): Note | null {
  const { data, texts } = input;
  const inState = (wanted: WriteState) => tiles.filter(({ state }) => state === wanted);
  const own = <T extends { readonly name: string }>(all: readonly T[] = []) =>
    all.find(({ name }) => name === key);
  const [atRisk, lost, alone] = [own(data?.atRisk), own(data?.lost), own(data?.unreplicated)];
  const name = shownName(server);
  if (atRisk) {
    const wordings = joined(texts.data.atRisk(atRisk.writes, name, atRisk.isOnDisk));
    return { pile: 'atRisk', tone: 'suspected', tiles: inState('at-risk'), wordings };
  }
  if (lost) {
    const isSum = data?.hasLostAgain === true;
    const wordings = joined(
      texts.data.lost(lost.writes, lost.keys).map((lines) => (isSum ? texts.data.inAll(lines) : lines)),
    );
    return { pile: 'lost', tone: 'failed', tiles: inState('lost'), wordings };
  }
  if (alone) {
    const wordings = joined(texts.data.unreplicated(alone.writes, name, alone.isPartial ? '+' : ''));
    return { pile: 'unreplicated', tone: 'quiet', tiles: inState('only-here'), wordings };
  }
  const pending = storesIn(input).find(({ kind }) => (kind === 'disk') === (key !== server))?.pending;
  if (pending) return { tone: 'quiet', tiles: inState('only-here'), wordings: [pending] };
  const dotted = tiles.filter(({ hasDot }) => hasDot);
  const isMaster = input.nodes.some((node) => node.name === key && node.role === 'master');
  return isMaster && dotted.length > 0
    ? { tone: 'quiet', tiles: dotted, wordings: texts.flow.promoted }
    : null;
}

/** Below its tiles, with a bracket; in a low row, after the label or after the tiles. */
export function noteAt(
  strip: StripShape,
  row: PlacedRow,
  nodes: readonly NodeShape[],
  request: FlowRequest,
): Words {
  const { layout, type, measure } = request;
  const { hasNotes, isWide } = layout.sizes;
  const note = noteOf(strip, request);
  if (!note) return { texts: [], strokes: [] };
  const { tone, pile, tiles, wordings } = note;
  const { box } = strip;
  const label = nodes.find(({ name }) => name === strip.key)?.label;
  const taken = isWide
    ? strip.tiles.map(({ x, width }) => x + width)
    : (label ? boxesOf(label, request) : []).map(({ right }) => right);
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
  const path = `M${rounded(left)},${rounded(box.bottom + drop - 4)}v4H${rounded(right)}v-4`;
  return {
    texts: [{ ...shape, anchor: 'middle', x, y: box.bottom + drop + type.line * 0.62 }],
    strokes: right > left ? [{ kind: 'bracket', path, tone }] : [],
  };
}

/** Above the first strip: how many writes a tile stands for, and that a single server's first strip is its memory. */
export function captionOf(strips: readonly StripShape[], { input, layout, type }: FlowRequest): TextShape[] {
  const { data, texts } = input;
  const [island] = layout.islands;
  const [first] = island?.rows ?? [];
  if (!data?.tiles || !island || !first || strips.length === 0) return [];
  const { isWide, strip, right, tile } = layout.sizes;
  const { perTile, isNamed } = data.tiles;
  const isBundled = !isNamed && strips.some(({ tiles }) => tiles.some(({ place }) => place >= 0));
  const text = [
    ...(data.disk && !strips[0]?.isDead ? [texts.flow.inMemory] : []),
    ...(isBundled ? [texts.flow.scale(perTile)] : []),
  ].join(' · ');
  const above = isWide ? first.y - tile / 2 - 4 : first.label.top;
  const y =
    (layout.islands.length > 1 || layout.zones.length > 0 ? island.box.top - 2 : above) - type.line / 2;
  const place =
    isWide || data.disk ? { x: strip, anchor: 'start' as const } : { x: right, anchor: 'end' as const };
  const tone: Tone = 'quiet';
  return text ? [{ key: 'scale', text, tone, isStrong: false, size: type.mono, y, ...place }] : [];
}
