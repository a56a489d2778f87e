// Chooses the failover whose duration a comparison shows. Pure.
import { failoverTime } from '../../../story/compare/failoverTime';
import type { Note } from '../../../story/state/run';

const isPromotion = ({ type }: Note): boolean => type === 'promoted' || type === 'becameMaster';
const isVerdictOnMaster = ({ type, context }: Note): boolean =>
  type === 'fail' || (type === '+try-failover' && !context?.isManual);

/**
 * Returns the duration in µs of the first failover at or after `from` that began with a fault or a request. A
 * failover after a false alarm has no such start, so its time would leave out the timeout. Returns 'unknown'
 * if every failover followed a false alarm, and null if there was no failover.
 */
export function comparedFailoverTime(notes: readonly Note[], from: number): number | 'unknown' | null {
  const promotions = notes.filter((note) => note.at >= from && isPromotion(note));
  for (const { at } of promotions) {
    const time = failoverTime(notes, at);
    if (time !== null && !notes.some((note) => note.at === at - time && isVerdictOnMaster(note))) return time;
  }
  return promotions.length > 0 ? 'unknown' : null;
}
