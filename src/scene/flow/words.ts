// The words of Flow besides the labels of servers: the scale, a note at a strip, and the label of a disk or of a shared row. Pure.
import { storesIn } from '../diagram/data';
import { boxesOf } from '../diagram/gaps';
import { rounded } from '../diagram/geometry';
import { shownName } from '../diagram/marks';
import { isSentinel } from '../diagram/servers';
import type { Line, NodeShape, Tone } from '../diagram/shapes';
import type { SentinelView, WatchKind } from '../diagram/stage';
import { statusContextOf, toneOf, watchOf } from '../diagram/status';
import { shortened } from '../diagram/type';
import type { WriteState } from '../run';
import type { FlowRequest } from './clients';
import type { PlacedRow } from './places';
import type { StripShape, StrokeShape, TextShape, TileShape } from './shapes';

export interface Words {
  readonly texts: readonly TextShape[];
  readonly strokes: readonly StrokeShape[];
}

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

/** What speaks for a row of sentinels, the most urgent first. */
const urgency: readonly WatchKind[] = [
  'leads',
  'asksVotes',
  'says',
  'tilt',
  'dead',
  'frozen',
  'linkCut',
  'idle',
];

function sentinelLines(
  sentinels: readonly SentinelView[],
  fits: (text: string) => boolean,
  { input }: FlowRequest,
): Line[] {
  const { sentinel: texts, flow } = input.texts;
  const world = statusContextOf(input, input.deployment);
  const states = sentinels.map((node) => {
    const status = watchOf(node, world);
    return { node, status, wordings: texts?.state(node, status) ?? [] };
  });
  const [lead] = urgency.flatMap((kind) => states.filter(({ status }) => status.kind === kind));
  const title: Line = { text: flow.sentinels(sentinels.length), tone: 'ink' };
  const masters = [
    ...new Set(sentinels.flatMap(({ follows }) => (follows === null ? [] : shownName(follows)))),
  ];
  if (!lead) return [title, { text: flow.watching(masters, sentinels.length), tone: 'quiet' }];
  const names = states.flatMap(({ node, wordings }) =>
    wordings[0] === lead.wordings[0] ? shownName(node.name) : [],
  );
  const { kind } = lead.status;
  const said = kind === 'says' ? lead.wordings.slice(1) : lead.wordings;
  const down = lead.node.verdicts.map(({ about }) => shownName(about));
  const wordings = [
    ...(kind === 'says' ? [flow.sayDown(names, down)] : []),
    ...said.map((each) => `${names.join(' ')} · ${each}`),
    ...said,
  ];
  return [
    title,
    {
      text: wordings.find(fits) ?? wordings.at(-1) ?? '',
      tone: kind === 'says' ? 'suspected' : toneOf(lead.status),
    },
  ];
}

function linesOf({ kind, names, label }: PlacedRow, request: FlowRequest): Line[] {
  const { input, layout, type, measure } = request;
  const members = input.nodes.filter(({ name }) => names.includes(name));
  const fits = (text: string): boolean => measure(text, 'plain', type.facts) <= label.right - label.left;
  if (kind === 'sentinels') return sentinelLines(members.filter(isSentinel), fits, request);
  const { flow } = input.texts;
  if (kind === 'others') {
    const seated = names.filter((name) => layout.seats.has(name)).length;
    const title = flow.others(
      names.length,
      members.every(({ role }) => role === 'master'),
    );
    return [
      { text: title, tone: 'ink' },
      ...(seated < names.length ? [{ text: flow.shown(seated), tone: 'quiet' as const }] : []),
    ];
  }
  const disk = kind === 'disk' && storesIn(input).at(-1);
  if (!disk) return [];
  const isWhole = measure(disk.title, 'strong', type.title) <= label.right - label.left;
  return [
    { text: isWhole ? disk.title : input.texts.data.disk, tone: 'ink' },
    { text: disk.keys, tone: 'quiet' },
  ];
}

/** A cylinder. */
function diskPath(x: number, y: number, r: number): string {
  const [rx, ry, side] = [r * 0.8, r * 0.28, r * 1.1].map(rounded) as [number, number, number];
  const arc = (sweep: number, across: number): string => `a${rx},${ry} 0 0 ${sweep} ${across},0`;
  return `M${rounded(x - rx)},${rounded(y - side / 2)}${arc(1, 2 * rx)}v${side}${arc(1, -2 * rx)}v${-side}${arc(0, 2 * rx)}`;
}

/** With room for one line, a state that matters comes before the title. */
export function labelAt(row: PlacedRow, request: FlowRequest): Words {
  const { layout, type, measure } = request;
  const { left, right, top, bottom } = row.label;
  const all = right - left < 3 * type.title ? [] : linesOf(row, request); // no word would fit
  const lines = layout.sizes.lines > 1 ? all : [all.findLast(({ tone }) => tone !== 'quiet') ?? []].flat();
  const texts = lines.map(({ text, tone }, at): TextShape => {
    const [isStrong, size] = [at === 0, at === 0 ? type.title : type.facts];
    return {
      key: `${row.kind} ${row.names[0]} ${at}`,
      text: shortened(text, right - left, isStrong ? 'strong' : 'plain', size, measure),
      tone,
      isStrong,
      size,
      anchor: 'start',
      x: left,
      y: (top + bottom) / 2 + (at - (lines.length - 1) / 2) * type.line,
    };
  });
  const { node, replica } = layout.sizes;
  return {
    texts,
    strokes:
      row.kind === 'disk' ? [{ kind: 'disk', path: diskPath(node, row.y, replica), tone: 'quiet' }] : [],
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
  const y = (layout.islands.length > 1 ? island.box.top - 2 : above) - type.line / 2;
  const place =
    isWide || data.disk ? { x: strip, anchor: 'start' as const } : { x: right, anchor: 'end' as const };
  const tone: Tone = 'quiet';
  return text ? [{ key: 'scale', text, tone, isStrong: false, size: type.mono, y, ...place }] : [];
}
