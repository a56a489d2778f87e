// Makes actions of the two sides of a cut, and adds processes to a side. Pure.
import type { Action } from '../../../engine/record';

export interface Sides {
  readonly a: readonly string[];
  /** Empty: all others. */
  readonly b: readonly string[];
  readonly way: 'both' | 'to' | 'from';
}

/** Null when there is nothing to cut. */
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

/** A process that is added to one side leaves the other. */
export function filled(sides: Sides, onto: 'a' | 'b', members: readonly string[]): Sides {
  const other = onto === 'a' ? 'b' : 'a';
  return { ...sides, [onto]: members, [other]: sides[other].filter((name) => !members.includes(name)) };
}
