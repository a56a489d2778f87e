// The words of Flow besides the labels of servers: the label of a disk or of a shared row, and what is not there. Pure.
import { storesIn } from '../diagram/data';
import { rounded } from '../diagram/geometry';
import type { Line, TextShape } from '../diagram/shapes';
import type { FlowRequest } from './clients';
import type { PlacedRow } from './places';
import type { StrokeShape } from './shapes';

export interface Words {
  readonly texts: readonly TextShape[];
  readonly strokes: readonly StrokeShape[];
}

function linesOf({ kind, names, label }: PlacedRow, request: FlowRequest): Line[] {
  const { input, layout, type, measure } = request;
  const members = input.nodes.filter(({ name }) => names.includes(name));
  const { flow } = input.texts;
  if (kind === 'others') {
    const seated = names.filter((name) => layout.seats.has(name)).length;
    const title = flow.others(
      names.length,
      members.every(({ role }) => role === 'master'),
    );
    if (measure(title, 'strong', type.title) > label.right - label.left)
      return seated < names.length ? [{ text: `+${names.length - seated}`, tone: 'ink' }] : [];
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

export function labelAt(row: PlacedRow, request: FlowRequest): Words {
  const { layout, type, measure } = request;
  const { left, right, top, bottom } = row.label;
  const lines = linesOf(row, request)
    .slice(0, layout.sizes.lines)
    .filter(
      ({ text }, at) =>
        (at === 0 ? measure(text, 'strong', type.title) : measure(text, 'plain', type.facts)) <= right - left,
    );
  const texts = lines.map(({ text, tone }, at): TextShape => {
    const [isStrong, size] = tone === 'ink' ? [true, type.title] : [false, type.facts];
    return {
      key: `${row.kind} ${row.names[0]} ${at}`,
      text,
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

/** The number of sentinels that have no place, and that a master on an island has no clients. */
export function absences({ input, layout, type }: FlowRequest): TextShape[] {
  const { left, client } = layout.sizes;
  const style = { tone: 'quiet', isStrong: false, size: type.facts, anchor: 'middle' } as const;
  const isDeserted = ({ kind, names: [name = ''] }: PlacedRow): boolean =>
    kind === 'server' &&
    input.nodes.some((node) => node.name === name && node.role === 'master' && node.process === 'up') &&
    layout.clients.every(({ nodes }) => !nodes.includes(name));
  const isTold = layout.islands.length > 1 && client > type.facts * 4;
  const deserted = isTold ? layout.islands.flatMap(({ rows }) => rows.find(isDeserted) ?? []) : [];
  return [
    ...layout.more.map(({ x, y, count }, at) => ({ ...style, key: `more ${at}`, text: `+${count}`, x, y })),
    ...deserted.flatMap(({ names, y }) =>
      input.texts.flow.noClients.map((text, at) => ({
        ...style,
        key: `clients ${names[0]} ${at}`,
        text,
        x: left + client / 2,
        y: y + (at - 0.5) * type.line,
      })),
    ),
  ];
}
