// Computes Flow's texts other than server labels: the label of a shared row, and notes on what is not drawn.
// Pure.
import { zoneName } from '../../i18n/texts/stage/stage.ts';
import { displayName } from '../diagram/abbreviations.ts';
import { arrowMessagesIn } from '../diagram/arrowMessages.ts';
import type { LabelLine, TextShape } from '../diagram/shapes.ts';
import { quietText } from '../diagram/textBounds.ts';
import type { FlowSceneRequest } from './clients.ts';
import type { PlacedRow } from './layoutTypes.ts';
import type { StrokeShape } from './shapes.ts';

export interface FlowAnnotations {
  readonly texts: readonly TextShape[];
  readonly strokes: readonly StrokeShape[];
}

function sharedRowLines({ names, label }: PlacedRow, request: FlowSceneRequest): LabelLine[] {
  const { input, layout, type, measure } = request;
  const members = input.nodes.filter(({ name }) => names.includes(name));
  const { flow } = input.texts;
  const drawnCount = names.filter((name) => layout.positions.has(name)).length;
  const areMasters = members.every(({ role }) => role === 'master');
  const title = flow.others(names.length, areMasters);
  if (measure(title, 'strong', type.title) > label.right - label.left)
    return drawnCount < names.length
      ? [{ text: `+${names.length - drawnCount}`, tone: 'ink' }]
      : [{ text: flow.othersBriefly, tone: 'quiet' }];
  const report = arrowMessagesIn(input, []).find(
    ({ kind, from, to }) => kind === 'report' && names.includes(from) && names.includes(to),
  );
  const zones = layout.zones.length > 0 ? [...new Set(members.flatMap(({ zone }) => zone ?? []))] : [];
  const notes: LabelLine[] = [
    ...(report?.about
      ? [
          {
            text: flow.report(displayName(report.from), displayName(report.about)),
            tone: 'suspected' as const,
          },
        ]
      : []),
    ...(drawnCount < names.length ? [{ text: flow.shown(drawnCount), tone: 'quiet' as const }] : []),
    ...(zones.length > 0
      ? [{ text: flow.inZones(zones.map(zoneName).toSorted()), tone: 'quiet' as const }]
      : []),
  ];
  return [{ text: title, tone: 'ink' }, ...notes];
}

export function sharedRowLabel(row: PlacedRow, request: FlowSceneRequest): FlowAnnotations {
  const { type, measure } = request;
  const { left, right, top, bottom } = row.label;
  const lines = sharedRowLines(row, request)
    .slice(0, 2)
    .filter(
      ({ text, tone }) =>
        (tone === 'ink' ? measure(text, 'strong', type.title) : measure(text, 'plain', type.facts)) <=
        right - left,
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

/** Returns "no clients" for a master that a partition has cut off from all clients, where their card would be. */
export function absenceNotes({ input, layout, type }: FlowSceneRequest): TextShape[] {
  const { left, client, isWide } = layout.sizes;
  const hasNoClients = ({ kind, names: [name = ''] }: PlacedRow): boolean =>
    kind === 'server' &&
    input.nodes.some((each) => each.name === name && each.role === 'master' && each.process === 'up') &&
    layout.clients.every(({ nodes }) => !nodes.includes(name));
  return (isWide && layout.islands.length > 1 ? layout.islands : [])
    .flatMap(({ rows }) => rows.find(hasNoClients) ?? [])
    .flatMap(({ names, y }) =>
      input.texts.flow.noClients.map((text, at): TextShape => {
        const place = { x: left + client / 2, y: y + (at - 0.5) * type.line };
        return { ...quietText(`clients ${names[0]} ${at}`, text, place, type), anchor: 'middle' };
      }),
    );
}
