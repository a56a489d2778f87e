// Tracks which entries of the browser's history show the audit of a pasted cluster. The cluster itself is in
// audit/page, which is lazily loaded.
// Boundary: storage may be full or forbidden, and may hold anything.
import { readJsonItem, replaceSessionItem } from '../browserStorage.ts';

const ADDRESS = 'hashslot.yours.address';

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
  replaceSessionItem(ADDRESS, isYours ? JSON.stringify(address()) : null);

/** Whether the tab was showing a pasted cluster when it last left the current URL. */
export const wasShowingAudit = (): boolean => readJsonItem('sessionStorage', ADDRESS) === address();
