// The names of what can be selected besides a process: a link between two, `n1-n4`; a message, `n1>n4@12345` with the µs of its
// arrival, and `#1` after it if another one arrives before it in that instant; and a piece of the ring, `slots 0-5460`. Boundary: names only, as a selection holds them.

/** A message under way, as it is drawn. Without an arrival, it waits behind a cut. */
export interface PickedMessage {
  readonly from: string;
  readonly to: string;
  readonly sentAt: number;
  readonly arrivesAt: number;
}

interface Picked {
  readonly from: string;
  readonly to: string;
  /** The arrival of a message; null for a link. */
  readonly arrivesAt: number | null;
  readonly rank?: number;
}

/** A name that the simulation has given. Others may have a dash in them, so a link between them is `cache-0~cache-3`. */
const given = /^(?:[cnpstw]s?\d+|op|clients|outside)$/;

export const linkName = (a: string, b: string): string =>
  `${a}${given.test(a) && given.test(b) ? '-' : '~'}${b}`;

export const messageName = ({ from, to, arrivesAt }: Omit<PickedMessage, 'sentAt'>, rank = 0): string =>
  `${from}>${to}@${arrivesAt}${rank > 0 ? `#${rank}` : ''}`;

export const slotsName = (first: number, last: number): string => `slots ${first}-${last}`;

/** Null when it is a process, a piece of the ring, or nothing. */
export function readPicked(selection: string | null): Picked | null {
  const [, from, to, at, rank] =
    /^([\w.-]+)>([\w.-]+)@(\d+)(?:#(\d+))?$/.exec(selection ?? '') ??
    /^(\w+(?=-\w+$)|[\w.-]+(?=~))[-~]([\w.-]+)$/.exec(selection ?? '') ??
    [];
  if (from === undefined || to === undefined || (at === undefined && linkName(from, to) !== selection))
    return null;
  return { from, to, arrivesAt: at === undefined ? null : Number(at), ...(rank && { rank: Number(rank) }) };
}

/** Null when it is no piece of the ring. */
export function readSlots(selection: string | null): readonly [first: number, last: number] | null {
  const [, first, last] = /^slots (\d{1,5})-(\d{1,5})$/.exec(selection ?? '') ?? [];
  if (first === undefined || last === undefined) return null;
  const slots = [Number(first), Number(last)] as const;
  return slots[0] <= slots[1] && slots[1] < 16_384 ? slots : null;
}
