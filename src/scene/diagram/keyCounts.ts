// The number of keys in a master's label: beside its role if there is room, else in place of its slots. Role and state come first.
// Boundary: pure. Room is kept for more digits, and the number stands at the far end, so nothing moves as it grows.
import type { Anchor } from './labels';
import { keysOf } from './metrics';
import { isServer } from './servers';
import type { Line } from './shapes';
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
  /** Its first line is no state. */
  readonly isTitled: boolean;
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
  const width = measure(count.widest, 'plain', type.facts);
  if (!room.isUsual || width > extent || room.lines === 1) return { lines, width: 0 };
  return { lines: [first, { text: count.text, tone: 'quiet' }], width };
}
