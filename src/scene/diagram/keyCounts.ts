// The number of keys in a master's label: beside its role if there is room, else in place of its slots. A state comes first.
// Boundary: pure. Room is kept for more digits, and the number stands at the far end, so nothing moves as it grows.
import { boxesOf } from './gaps';
import type { Anchor } from './labels';
import { surroundingsOn } from './layout';
import { keysOf } from './metrics';
import type { Drawn } from './pill';
import { roomNear } from './room';
import { isServer } from './servers';
import type { Line, NodeShape } from './shapes';
import type { NodeView, StageInput } from './stage';
import type { Measure, TypeScale } from './type';

export interface KeyCount {
  readonly text: string;
  /** The text that room is kept for. */
  readonly widest: string;
}

/** As wide as the number can get before it has another digit, and at least as wide as `least`. */
export const widestOf = (count: number, least: number): number =>
  Math.max(least, 10 ** `${count}`.length - 1);

/** Null unless it is a master that could tell its DBSIZE. */
export function keyCountOf(
  node: NodeView,
  { data, metrics, texts }: Pick<StageInput, 'data' | 'metrics' | 'texts'>,
): KeyCount | null {
  if (!data || !isServer(node) || node.role !== 'master') return null;
  if (node.process === 'dead' || node.condition === 'loading') return null;
  const keys = keysOf(node, metrics);
  return { text: texts.data.keys(keys), widest: texts.data.keys(widestOf(keys, 9999)) };
}

interface KeyCountRoom {
  readonly anchor: Anchor;
  readonly extent: number;
  readonly lines: number;
  readonly type: TypeScale;
  readonly measure: Measure;
  /** The label says nothing that matters more than the keys. */
  readonly isUsual: boolean;
  /** Its first line is no state; and that line has the node's name. */
  readonly isTitled: boolean;
  readonly isNamed: boolean;
}

/** The lines of a label with the number, and the width to keep for it. */
export function withKeyCount(
  lines: readonly Line[],
  count: KeyCount | null,
  { anchor, extent, type, measure, ...room }: KeyCountRoom,
): { readonly lines: readonly Line[]; readonly width: number } {
  const [first] = lines;
  if (!count || !first || !room.isTitled) return { lines, width: 0 };
  const joined =
    measure(first.text, 'strong', type.title) + measure(` · ${count.widest}`, 'plain', type.facts);
  if (joined <= extent) {
    const aside = anchor === 'end' ? `${count.text} · ` : ` · ${count.text}`;
    const text = anchor === 'end' ? aside + first.text : first.text + aside;
    return { lines: lines.with(0, { ...first, text, aside }), width: joined };
  }
  const isAlone = room.lines === 1;
  const width = isAlone
    ? measure(count.widest, 'strong', type.title)
    : measure(count.widest, 'plain', type.facts);
  if (!room.isUsual || width > extent || (isAlone && room.isNamed)) return { lines, width: 0 };
  return {
    lines: isAlone ? [{ ...first, text: count.text }] : [first, { text: count.text, tone: 'quiet' }],
    width,
  };
}

/** Px from a node's edge. Further away, the number would seem to belong to another. */
const NEAR = 18;
/** Px. On half a phone the track is so thin that a number on it touches the ring. */
const NARROW = 220;

/** On a stage that is too small for labels, masters still get the number alone, where it fits. */
export function withBareCounts(shapes: NodeShape[], input: StageInput, drawn: Drawn): NodeShape[] {
  const { layout, type, measure } = drawn;
  if (!input.data || layout.detail !== 'labels' || shapes.every(({ label }) => label)) return shapes;
  const taken = shapes.flatMap(({ label }) => (label ? boxesOf(label, drawn) : []));
  const outside = surroundingsOn(layout);
  const onTrack = { ...outside, disc: { ...outside.disc, r: layout.geometry.ring } };
  return shapes.map((shape) => {
    const node = input.nodes.find(({ name }) => name === shape.name);
    if (shape.label || !node || !isServer(node) || !keyCountOf(node, input)) return shape;
    const keys = keysOf(node, input.metrics);
    const [text, widest] = [input.texts.data.keys(keys), input.texts.data.keys(widestOf(keys, 999))];
    const size = { width: measure(widest, 'plain', type.facts), height: type.facts };
    const near = (around: typeof outside) => roomNear(shape, size, { taken, around, reach: shape.r + NEAR });
    const box = near(outside) ?? (layout.width < NARROW ? null : near(onTrack));
    if (!box) return shape;
    taken.push(box);
    const [x, y] = [(box.left + box.right) / 2, (box.top + box.bottom) / 2];
    return {
      ...shape,
      label: { anchor: 'middle', x, y, kept: box, lines: [{ text, tone: 'quiet', aside: text }] },
    };
  });
}
