// Where the last incident of a long story begins. Boundary: it chooses what is shown first, and claims nothing.
import { toneOf } from './kinds';
import type { Story } from './types';

/** A story with no more events is shown whole. */
const FEW = 15;
const MOST = 60;
const QUIET_MS = 30 * 60_000;

/** The number of events since the quiet time before the last trouble. */
export function lastIncidentLength({ events }: Story): number {
  if (events.length <= FEW) return events.length;
  const trouble = events.findLastIndex(
    ({ kind }) => toneOf(kind) === 'failed' || kind === 'promoted' || kind === 'linkLost',
  );
  const start = events.findLastIndex(
    ({ at }, i) => (trouble < 0 || i <= trouble) && at - (events[i - 1]?.at ?? -Infinity) >= QUIET_MS,
  );
  return Math.min(MOST, events.length - start);
}
