// Restores the runs that the tab saved before a reload, in place of the run that the URL names.
import { hasActed } from '../panels/time/hasActed';
import { warnIfHashDiffers, keptRunToOpening } from '../panels/time/autosave';
import { useStore } from '../store';
import type { ReloadState } from '../store/reloadState';
import { currentAuditEntry, auditHistoryEntries } from '../store/auditHistory';
import type { FirstRun } from '../ui/pageUrl';

/**
 * Opens the saved runs with `begin`, and returns true. Returns false for a lesson's step in which the user
 * did nothing, so that the caller starts it afresh from the URL.
 */
export function resumeAfterReload(
  savedRuns: ReloadState,
  fromUrl: FirstRun,
  begin: (first: FirstRun) => void,
): boolean {
  const { first, second, compared, setUp, isFree, speed, director, playing = false } = savedRuns;
  const { lesson } = fromUrl.opening;
  if (lesson && !hasActed({ branches: { given: first.given, all: first.branches } })) return false;
  const opening = { ...keptRunToOpening(first), setUp, lesson: lesson && { ...lesson, isFree } };
  const entry = currentAuditEntry();
  if (entry) auditHistoryEntries.set(opening.timeline, entry);
  begin({ opening, beside: second && keptRunToOpening(second), playing, speed, director });
  useStore.setState({ compared });
  warnIfHashDiffers(first);
  return true;
}
