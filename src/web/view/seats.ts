// Where the nodes of a stage are, also those that are only painted on its canvas. Boundary: finds a stage by its element.
import type { Seat } from '../../scene/diagram/layout';

const known = new WeakMap<Element, () => readonly Seat[]>();

export const rememberSeats = (root: Element, seats: () => readonly Seat[]): unknown => known.set(root, seats);
export const seatsOn = (root: Element): readonly Seat[] => known.get(root)?.() ?? [];
