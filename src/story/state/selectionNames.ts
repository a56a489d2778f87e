// Formats and parses the names by which a selection refers to things other than a process:
// - a link: `n1-n4`
// - a message: `n1>n4@12345`, with its arrival in µs, and `#1` appended if one other arrives before it in
// that instant
// - a range of slots: `slots 0-5460`

/**
 * A message in flight that the user has clicked on the stage. Its ends are process names, and its times are
 * in µs.
 */
export interface PickedMessage {
  readonly from: string;
  readonly to: string;
  readonly sentAt: number;
  /** When the message arrives, or NaN while a cut holds it up. */
  readonly arrivesAt: number;
}

/** A selected link or message. */
interface LinkOrMessageSelection {
  readonly from: string;
  readonly to: string;
  /** When the message arrives, in µs. Null for a link. */
  readonly arrivesAt: number | null;
  readonly rank?: number;
}

/**
 * Matches the process names that the simulation generates. Other names may contain a dash, so their links are
 * written with a tilde: `cache-0~cache-3`.
 */
const GENERATED_NAME = /^(?:[cnpstw]s?\d+|op|clients|outside)$/;

/** Returns the selection string for the link between two processes, such as `n1-n2`. */
export const linkName = (a: string, b: string): string =>
  `${a}${GENERATED_NAME.test(a) && GENERATED_NAME.test(b) ? '-' : '~'}${b}`;

/**
 * Returns the selection string for a message, such as `n1>n2@1500`. `rank` tells apart messages on one link
 * that arrive at the same instant.
 */
export const messageName = ({ from, to, arrivesAt }: Omit<PickedMessage, 'sentAt'>, rank = 0): string =>
  `${from}>${to}@${arrivesAt}${rank > 0 ? `#${rank}` : ''}`;

/** Returns the selection string for a range of slots, such as `slots 0-5460`. */
export const slotsName = (first: number, last: number): string => `slots ${first}-${last}`;

/** Parses a selection that names a link or a message. Returns null for any other selection. */
export function parseLinkOrMessage(selection: string | null): LinkOrMessageSelection | null {
  const [, from, to, at, rank] =
    /^([\w.-]+)>([\w.-]+)@(\d+)(?:#(\d+))?$/.exec(selection ?? '') ??
    /^(\w+(?=-\w+$)|[\w.-]+(?=~))[-~]([\w.-]+)$/.exec(selection ?? '') ??
    [];
  if (from === undefined || to === undefined || (at === undefined && linkName(from, to) !== selection))
    return null;
  return { from, to, arrivesAt: at === undefined ? null : Number(at), ...(rank && { rank: Number(rank) }) };
}

/** Parses a selection that names a range of slots. Returns null for any other selection. */
export function parseSlotSelection(selection: string | null): readonly [first: number, last: number] | null {
  const [, first, last] = /^slots (\d{1,5})-(\d{1,5})$/.exec(selection ?? '') ?? [];
  if (first === undefined || last === undefined) return null;
  const slots = [Number(first), Number(last)] as const;
  return slots[0] <= slots[1] && slots[1] < 16_384 ? slots : null;
}
