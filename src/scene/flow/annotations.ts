// Computes Flow's texts other than server labels: the label of a shared row, and notes on what is not drawn.
// Pure.
import type { LabelLine, TextShape } from '../diagram/shapes';
import type { FlowSceneRequest } from './clients';
import type { PlacedRow } from './layoutTypes';
import type { StrokeShape } from './shapes';

export interface FlowAnnotations {
  readonly texts: readonly TextShape[];
  readonly strokes: readonly StrokeShape[];
}

function sharedRowLines({ names, label }: PlacedRow, request: FlowSceneRequest): LabelLine[] {
  const { input, layout, type, measure } = request;
  const members = input.nodes.filter(({ name }) => names.includes(name));
  const { flow } = input.texts;
  const drawnCount = names.filter((name) => layout.seats.has(name)).length;
  const title = flow.others(
    names.length,
    members.every(({ role }) => role === 'master'),
  );
  if (measure(title, 'strong', type.title) > label.right - label.left)
    return drawnCount < names.length ? [{ text: `+${names.length - drawnCount}`, tone: 'ink' }] : [];
  return [
    { text: title, tone: 'ink' },
    ...(drawnCount < names.length ? [{ text: flow.shown(drawnCount), tone: 'quiet' as const }] : []),
  ];
}

export function sharedRowLabel(row: PlacedRow, request: FlowSceneRequest): FlowAnnotations {
  const { layout, type, measure } = request;
  const { left, right, top, bottom } = row.label;
  const lines = sharedRowLines(row, request)
    .slice(0, layout.sizes.lines)
    .filter(
      ({ text }, at) =>
        (at === 0 ? measure(text, 'strong', type.title) : measure(text, 'plain', type.facts)) <= right - left,
    );
  const texts = lines.map(({ text, tone }, at): TextShape => {
    const [isStrong, size] = tone === 'ink' ? [true, type.title] : [false, type.facts];
    return {
      key: `${row.kind} ${row.names[0]} ${at}`,
      labelOf: row.names,
      text,
      tone,
      isStrong,
      size,
      anchor: 'start',
      x: left,
      y: (top + bottom) / 2 + (at - (lines.length - 1) / 2) * type.line,
    };
  });
  return { texts, strokes: [] };
}

/**
 * Returns the notes on what is not drawn: "+n" for sentinels without room, and "no clients" for a master that
 * a partition has cut off from them.
 */
export function absenceNotes({ input, layout, type }: FlowSceneRequest): TextShape[] {
  const { left, client } = layout.sizes;
  const style = { tone: 'quiet', isStrong: false, size: type.facts, anchor: 'middle' } as const;
  const hasNoClients = ({ kind, names: [name = ''] }: PlacedRow): boolean =>
    kind === 'server' &&
    input.nodes.some((node) => node.name === name && node.role === 'master' && node.process === 'up') &&
    layout.clients.every(({ nodes }) => !nodes.includes(name));
  const hasRoom = layout.islands.length > 1 && client > type.facts * 4;
  const rowsWithoutClients = hasRoom
    ? layout.islands.flatMap(({ rows }) => rows.find(hasNoClients) ?? [])
    : [];
  return [
    ...layout.more.map(({ x, y, count }, at) => ({ ...style, key: `more ${at}`, text: `+${count}`, x, y })),
    ...rowsWithoutClients.flatMap(({ names, y }) =>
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
