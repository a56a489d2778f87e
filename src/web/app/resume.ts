// Restores the runs that the tab saved before a reload, in place of the run that the URL names.
import { hasActed } from '../panels/time/acted';
import { compareHash, openingOf } from '../panels/time/keeping';
import { useStore } from '../store';
import type { HandedOver } from '../store/handOver';
import { presentEntry, yoursEntries } from '../store/yoursEntry';
import type { FirstRun } from '../ui/address';

/**
 * Opens the saved runs with `begin`, and returns true. Returns false for a lesson's step in which the user
 * did nothing, so that the caller starts it afresh from the URL.
 */
export function resume(savedRuns: HandedOver, fromUrl: FirstRun, begin: (first: FirstRun) => void): boolean {
  const { first, second, compared, setUp, isFree, speed, director, playing = false } = savedRuns;
  const { lesson } = fromUrl.opening;
  if (lesson && !hasActed({ branches: { given: first.given, all: first.branches } })) return false;
  const opening = { ...openingOf(first), setUp, lesson: lesson && { ...lesson, isFree } };
  const entry = presentEntry();
  if (entry) yoursEntries.set(opening.timeline, entry);
  begin({ opening, beside: second && openingOf(second), playing, speed, director });
  useStore.setState({ compared });
  compareHash(first);
  return true;
}
