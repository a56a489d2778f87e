// Autosaves runs in browser storage. Each tab's run is in sessionStorage: a reload finds it, a duplicated tab
// starts with a copy, and closing the tab removes it. The latest run (the one in which a person acted last)
// is also in localStorage, for new tabs.
// Boundary: takes and returns strings. If storage is full or forbidden, nothing is saved and nothing throws.

const KEY = 'hashslot.run';

/**
 * The value stored for a tab whose saved run was discarded, so that the next reload does not offer the latest
 * run instead.
 */
const DISCARDED = '';

type StorageName = 'sessionStorage' | 'localStorage';

function read(storage: StorageName, key = KEY): string | null {
  try {
    return globalThis[storage].getItem(key);
  } catch {
    return null;
  }
}

/** Writes an item, or removes it if `text` is null. Returns false if the browser refused. */
function write(storage: StorageName, text: string | null, key = KEY): boolean {
  try {
    if (text === null) globalThis[storage].removeItem(key);
    else globalThis[storage].setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** Returns the saved runs that this tab may offer to resume: its own first, then the latest of any tab. */
export function savedRunTexts(): readonly string[] {
  const tabRun = read('sessionStorage');
  return tabRun === DISCARDED ? [] : [tabRun, read('localStorage')].filter((text) => text !== null);
}

/** Reads `actedAt` from a stored run without parsing all its actions. It is 0 if the run has none. */
const actionTimeOf = (text: string | null): number =>
  Number(/"actedAt":(\d{1,15})\b/.exec(text ?? '')?.[1] ?? 0);

/**
 * Returns the wall-clock time (ms) to record for a new action. It is later than the `actedAt` of the run in
 * localStorage, even if the clock was set back.
 */
export const nextActionTime = (): number => Math.max(Date.now(), actionTimeOf(read('localStorage')) + 1);

/**
 * Whether the run `text` should replace the run in localStorage. It should if the user acted in it later. If
 * it has changed since this tab last saved it, it also replaces its own older copy (same `actedAt`), or fills
 * empty storage.
 */
function replacesLatest(text: string, hasChanged: boolean): boolean {
  const latest = read('localStorage');
  if (latest === null) return hasChanged;
  const actedAt = actionTimeOf(text);
  const latestActedAt = actionTimeOf(latest);
  return actedAt > latestActedAt || (hasChanged && actedAt > 0 && actedAt === latestActedAt);
}

/** Saves this tab's run. Returns false if the browser refused to save it for a later visit. */
export function saveRunText(text: string): boolean {
  const hasChanged = text !== read('sessionStorage');
  const isSavedInTab = !hasChanged || write('sessionStorage', text);
  const isRefused = replacesLatest(text, hasChanged) && !write('localStorage', text);
  if (!isSavedInTab && !isRefused) write('sessionStorage', null); // the tab's older run is out of date
  return !isRefused;
}

/**
 * Removes the run in localStorage if `isDiscarded` is true for it. Another tab may have stored a different
 * run since the page offered to reopen one.
 */
export function discardLatestRun(isDiscarded: (text: string) => boolean): void {
  if (isDiscarded(read('localStorage') ?? '')) write('localStorage', null);
}

/** Removes this tab's saved run. After a reload, no run is offered. */
export function discardTabRun(): void {
  if (!write('sessionStorage', DISCARDED)) write('sessionStorage', null);
}

const ADDRESS_KEY = 'hashslot.shownAt';

/**
 * Saves the URL at which this tab shows its saved run. Pass null while it shows another run. Returns false if
 * the browser refused.
 */
export const saveRunAddress = (address: string | null): boolean =>
  write('sessionStorage', address, ADDRESS_KEY);

/** Returns this tab's saved run if the tab last showed it at that URL, or else null. */
export const savedRunTextAt = (address: string): string | null =>
  read('sessionStorage', ADDRESS_KEY) === address ? read('sessionStorage') : null;

const PLAYBACK_KEY = 'hashslot.playback';

export const savePlaybackText = (text: string): boolean => write('sessionStorage', text, PLAYBACK_KEY);
export const loadPlaybackText = (): string => read('sessionStorage', PLAYBACK_KEY) ?? '';
