// The workload's requests and failures of the last moment, for a picture. Source: SPEC V9. Boundary: no decision reads it.
import type { ClientState, Exchange } from './state';

/** How long an entry is kept at least, µs. */
export const TRACED_US = 1_200_000;
/** At most so many requests a second are kept. */
const MOST_RATE = 1000;
/** An entry is these numbers: its instant, the node, the slot, and 1 for a failure. */
export const ENTRY = 4;

export function trace(
  client: ClientState,
  { number, target, slot }: Exchange,
  now: number,
  hasFailed: 0 | 1,
): void {
  const { trace: entries, workload } = client;
  if (workload === null || target < 0) return;
  if (workload.rate > MOST_RATE && (number * MOST_RATE) % workload.rate >= MOST_RATE) return;
  entries.push(now, target, slot, hasFailed);
  if (now - (entries[0] as number) < 2 * TRACED_US) return;
  let old = 0;
  while (now - (entries[old] as number) > TRACED_US) old += ENTRY;
  entries.splice(0, old);
}
