// Where the browser's history shows a person's own cluster. The cluster itself is in panels/yourCluster, which is loaded on demand.
// Boundary: storage may be full or forbidden, and may hold anything.

const ADDRESS = 'hashslot.yours.address';

/** False if it was refused. What was there before is gone in any case. */
export function write(key: string, value: string | null): boolean {
  try {
    sessionStorage.removeItem(key);
    if (value !== null) sessionStorage.setItem(key, value);
    return true;
  } catch {
    return false;
  }
}

export function read(key: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

/** The state of an entry in the browser's history that shows such a cluster: its verdict, or one of its runs. */
export interface YoursEntry {
  readonly yours: string;
  readonly isRun: boolean;
}

/** By the timeline of each run that was opened for such a cluster. */
export const yoursEntries = new WeakMap<object, YoursEntry>();

export function presentEntry(): YoursEntry | null {
  const { yours, isRun } = (history.state ?? {}) as Record<string, unknown>;
  return typeof yours === 'string' ? { yours, isRun: isRun === true } : null;
}

const address = (): string => location.search + location.hash;

export const keepAddress = (isYours: boolean): boolean =>
  write(ADDRESS, isYours ? JSON.stringify(address()) : null);

/** Whether the tab showed that cluster when it left this address. */
export const wasYours = (): boolean => read(ADDRESS) === address();
