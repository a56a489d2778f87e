// A registry that gives the positions of a stage's nodes by its root element. It includes nodes that are only
// painted on the canvas, and so have no element.
import type { Seat } from '../../scene/diagram/layout';

const known = new WeakMap<Element, () => readonly Seat[]>();

export const rememberSeats = (root: Element, seats: () => readonly Seat[]): unknown => known.set(root, seats);
export const seatsOn = (root: Element): readonly Seat[] => known.get(root)?.() ?? [];
