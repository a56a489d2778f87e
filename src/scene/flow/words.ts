// The words of Flow besides the labels of servers: the label of a disk or of a shared row. Pure.
import { storesIn } from '../diagram/data';
import { rounded } from '../diagram/geometry';
import { shownName } from '../diagram/marks';
import { isSentinel } from '../diagram/servers';
import type { Line } from '../diagram/shapes';
import type { SentinelView, WatchKind } from '../diagram/stage';
import { statusContextOf, toneOf, watchOf } from '../diagram/status';
import { shortened } from '../diagram/type';
import type { FlowRequest } from './clients';
import type { PlacedRow } from './places';
import type { StrokeShape, TextShape } from './shapes';

export interface Words {
  readonly texts: readonly TextShape[];
  readonly strokes: readonly StrokeShape[];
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
