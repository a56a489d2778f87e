// The number of keys in a master's label. Boundary: pure; each view decides whether it has room.
import { keysOf } from './metrics';
import { isServer } from '../../story/state/servers';
import type { Line } from './shapes';
import type { NodeView, StageInput } from './stage';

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

/** The fullest title with the number beside it, if there is one. */
export const withKeyCount = ([title]: readonly string[], count?: KeyCount | null): Line[] =>
  count ? [{ text: `${title} · ${count.text}`, tone: 'ink', aside: ` · ${count.text}` }] : [];
