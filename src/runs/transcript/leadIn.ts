// Where the figure of a transcript starts. The element and the Markdown plugins both go by this.
import type { TimedAction } from '../../engine/record.ts';

/** How long before its first action a figure starts, so that readers see the healthy state first. */
const LEAD_US = 1_000_000;

/** Returns the instant at which a figure starts: shortly before the first action. */
export const leadIn = ([first]: readonly TimedAction[]): number => Math.max(0, (first?.at ?? 0) - LEAD_US);
