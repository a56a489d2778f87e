// Tracks which entries of the browser's history show the audit of a pasted cluster. The cluster itself is in
// panels/yourCluster, which is lazily loaded.
// Boundary: storage may be full or forbidden, and may hold anything.

const ADDRESS = 'hashslot.yours.address';

/**
 * Writes an item to sessionStorage, or removes it if `value` is null. Returns false if the browser refused;
 * the old value is removed first in any case.
 */
export function writeSessionItem(key: string, value: string | null): boolean {
  try {
    sessionStorage.removeItem(key);
    if (value !== null) sessionStorage.setItem(key, value);
    return true;
  } catch {
    return false;
  }
}

export function readSessionJson(key: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

/**
 * The `history.state` of an entry that shows a pasted cluster: its verdict, or one of its runs if `isRun` is
 * set.
 */
export interface AuditHistoryEntry {
  readonly yours: string;
  readonly isRun: boolean;
}

/** The history entry of each run that was opened for a pasted cluster, keyed by the run's timeline. */
export const auditHistoryEntries = new WeakMap<object, AuditHistoryEntry>();

export function currentAuditEntry(): AuditHistoryEntry | null {
  const { yours, isRun } = (history.state ?? {}) as Record<string, unknown>;
  return typeof yours === 'string' ? { yours, isRun: isRun === true } : null;
}

const address = (): string => location.search + location.hash;

export const saveAuditAddress = (isYours: boolean): boolean =>
  writeSessionItem(ADDRESS, isYours ? JSON.stringify(address()) : null);

/** Whether the tab was showing a pasted cluster when it last left the current URL. */
export const wasShowingAudit = (): boolean => readSessionJson(ADDRESS) === address();
