// Reads the runs that an earlier page has saved, in storage or in the history entry. It loads only if there is
// one, since checking a run takes the tables of redis.conf.
// Boundary: reloadState.ts and panels/time/autosave.ts save them.
import { readKept } from '../../runs/share/kept';
import type { KeptRun } from '../../runs/share/kept';
import { currentAuditEntry } from './auditHistory';
import type { ReloadState } from './reloadState';
import { loadPlaybackText, savedRunTextAt, savedRunTexts } from './runStorage';

/**
 * Returns the runs that `reloadWithRun` saved and removes them, so a later call returns null. They are
 * validated, because another version of the page may have saved them.
 */
export function takeReloadState(): ReloadState | null {
  const { handedOver, ...rest } = (history.state ?? {}) as Record<string, unknown>;
  if (!handedOver) return null;
  history.replaceState(rest, '');
  const { first, second, compared, setUp, isFree, speed, director } = handedOver as Record<string, unknown>;
  const [firstRun, secondRun = null] = [first, second].map((text) =>
    typeof text === 'string' ? readKept(text) : null,
  );
  if (!firstRun) return null;
  return {
    first: firstRun,
    second: secondRun,
    compared: secondRun && typeof compared === 'number' ? compared : null,
    setUp: Array.isArray(setUp) ? setUp.filter((at) => typeof at === 'number') : undefined,
    isFree: isFree === true,
    speed: typeof speed === 'number' && speed > 0 ? speed : 1,
    director: director !== false,
  };
}

/**
 * Returns the saved run to restore after a reload or after Back from another page, or null. A pasted cluster
 * is restored by auditHistory.ts instead.
 */
export function runToReturnTo(): ReloadState | null {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const isReturn = visit?.type === 'reload' || visit?.type === 'back_forward';
  const first = isReturn && !currentAuditEntry() ? readKept(savedRunTextAt(location.href) ?? '') : null;
  if (!first) return null;
  const second = first.beside ? { ...first.beside, at: first.at } : null;
  const [playing, director, speed] = loadPlaybackText().split(' ');
  const playback = {
    playing: playing === 'true',
    director: director !== 'false',
    speed: Number(speed) > 0 ? Number(speed) : 1,
  };
  return { first, second, compared: null, setUp: undefined, isFree: true, ...playback };
}

/** Returns the first stored run that can be parsed. Damaged ones are skipped. */
export function findKept(): KeptRun | null {
  for (const text of savedRunTexts()) {
    const kept = readKept(text);
    if (kept) return kept;
  }
  return null;
}
