// Flow as data: nodes, arrows and chips in rows, with strips of tiles. Pure.
import { rounded } from '../diagram/geometry';
import { linkShapes, threadOf } from '../diagram/links';
import { nodeShapes, withSpokenChips } from '../diagram/nodes';
import type { ChipShape, NodeShape } from '../diagram/shapes';
import { shortened } from '../diagram/type';
import { clientShapes } from './clients';
import type { FlowRequest } from './clients';
import { wallsOf } from './cuts';
import type { PlacedRow } from './places';
import type { FlowScene, StrokeShape } from './shapes';
import { pickedPill, stripShape } from './strips';
import { captionOf, noteAt } from './stripNotes';
import { labelAt } from './words';

/** The value of the followed key: below the label, after the strip, or on a narrow stage after the label. */
function chipAt({ kind, names: [node = ''], label, strip, y }: PlacedRow, request: FlowRequest): ChipShape[] {
  const { input, layout, type, measure } = request;
  const chip = kind === 'server' && input.key?.chips.find((each) => each.node === node);
  if (!chip || !strip) return [];
  const [pad, height] = [type.mono * 1.1, type.mono * 1.6];
  const { isWide } = layout.sizes;
  const [from, to, middle] = layout.hasChipColumn
    ? [strip.left + layout.stripLength, strip.right, y]
    : isWide
      ? [label.left, label.right, label.bottom + 3 + height / 2]
      : [label.right, strip.right, label.bottom - height / 2];
  const room = to - from - pad;
  const wording =
    chip.wordings.find((each) => measure(each, 'mono', type.mono) <= room) ?? chip.wordings.at(-1);
  const text = shortened(wording ?? '', room, 'mono', type.mono, measure);
  const width = measure(text, 'mono', type.mono) + pad;
  const left = isWide ? from : to - width;
  const box = { left, right: left + width, top: middle - height / 2, bottom: middle + height / 2 };
  return [
    { node, text, differs: chip.differs, isEmpty: chip.isEmpty, isSource: node === input.key?.master, box },
  ];
}

/** A hairline between two shards of a cluster, and above the other masters. */
function rulesOf({ input, layout }: FlowRequest): StrokeShape[] {
  if (input.deployment !== 'cluster') return [];
  const { label, right, isWide } = layout.sizes;
  const shardOf = ({ names: [name = ''] }: PlacedRow) => layout.seats.get(name)?.shard;
  return layout.islands.flatMap(({ rows }) =>
    rows.flatMap((row, at): StrokeShape[] => {
      const above = rows[at - 1];
      if (!above || shardOf(above) === shardOf(row)) return [];
      const y = isWide ? above.y + (row.y - above.y) * 0.58 : row.label.top - 1;
      return [{ kind: 'rule', path: `M${rounded(label)},${rounded(y)}H${rounded(right)}`, tone: 'quiet' }];
    }),
  );
}

/** In a low row, a state that matters follows the role on its line. */
function onOneLine(node: NodeShape, { layout, type, measure }: FlowRequest): NodeShape {
  const place = layout.labels.get(node.name);
  const [role, state] = node.label?.lines ?? [];
  if (layout.sizes.lines > 1 || !place || !node.label || !role) return node;
  const aside = `${role.text.replace(role.aside ?? '', '')} · `;
  const fits = (text: string) =>
    measure(aside, 'plain', type.facts) + measure(text, 'strong', type.title) <= place.extent;
  const line =
    !state || state.tone === 'quiet'
      ? role
      : fits(state.text)
        ? { ...state, text: aside + state.text, aside }
        : state;
  return { ...node, label: { ...node.label, y: place.y, lines: [line] } };
}

/** Without slots, a replaced master is a master until it is told. So a split brain has two crowns. */
function withCrown(node: NodeShape, { input }: FlowRequest): NodeShape {
  const isActing = input.deployment !== 'cluster' && node.look === 'master';
  return isActing ? { ...node, crowned: true } : node;
}

export function flowScene(request: FlowRequest): FlowScene {
  const { input, layout } = request;
  const rows = layout.islands.flatMap((island) => island.rows);
  const nodes = withSpokenChips(nodeShapes(request), input.key).map((node) =>
    onOneLine(withCrown(node, request), request),
  );
  const links = linkShapes(input, layout);
  const filled = rows.flatMap((row) =>
    [stripShape(row, request) ?? []].flat().map((strip) => ({ row, strip })),
  );
  const strips = filled.map(({ strip }) => strip);
  const words = [
    ...filled.map(({ row, strip }) => noteAt(strip, row, nodes, request)),
    ...rows.flatMap((row) => (row.kind === 'server' ? [] : labelAt(row, request))),
  ];
  const { clients, rays, pills } = clientShapes(request);
  return {
    layout,
    nodes,
    links,
    thread: threadOf(input, layout),
    walls: wallsOf(request, links),
    chips: rows.flatMap((row) => chipAt(row, request)),
    rays,
    pills: [...pills, ...pickedPill(request)],
    clients,
    islands: layout.islands.length > 1 ? layout.islands.map(({ box }) => box) : [],
    strips,
    tilesTravel: input.playing || input.data?.tiles?.isNamed === true,
    texts: [...captionOf(strips, request), ...words.flatMap(({ texts }) => texts)],
    strokes: [...rulesOf(request), ...words.flatMap(({ strokes }) => strokes)],
  };
}
