// Turns the two sides chosen in the cut form into `cut` and `heal` actions. Pure.
import type { Action } from '../../../engine/record';

export interface Sides {
  readonly a: readonly string[];
  /** The second side. Empty means all other processes. */
  readonly b: readonly string[];
  readonly way: 'both' | 'to' | 'from';
}

/** Returns the action that cuts the two sides apart. Null if side A is empty or the sides overlap. */
export function cutOf({ a, b, way }: Sides): Extract<Action, { type: 'cut' }> | null {
  if (a.length === 0 || a.some((name) => b.includes(name))) return null;
  const others = b.length > 0 ? b : ['*'];
  const [from, to] = way === 'from' ? [others, a] : [a, others];
  return { type: 'cut', from, to, oneWay: way !== 'both' };
}

export const healOf = (sides: Sides): Action | null => {
  const cut = cutOf({ ...sides, way: 'both' });
  return cut && { type: 'heal', from: cut.from, to: cut.to };
};

/** Returns the sides with new members for one of them. These members are removed from the other side. */
export function filled(sides: Sides, side: 'a' | 'b', members: readonly string[]): Sides {
  const other = side === 'a' ? 'b' : 'a';
  return { ...sides, [side]: members, [other]: sides[other].filter((name) => !members.includes(name)) };
}
