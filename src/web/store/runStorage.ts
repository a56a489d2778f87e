// Where the browser keeps a run. Each tab has its own, in the storage of the tab: a reload finds it again, a duplicated tab begins
// with a copy, and the browser removes it with the tab. The latest run, in which a person acted last, is also kept for a new tab.
// Boundary: texts in and out. Storage that is full or forbidden keeps nothing and throws nothing.

const KEY = 'hashslot.run';

/** What a tab has instead of a run when its offer was discarded, so that it is not offered the latest one at the next reload. */
const NOTHING = '';

type Place = 'sessionStorage' | 'localStorage';

function read(place: Place, key = KEY): string | null {
  try {
    return globalThis[place].getItem(key);
  } catch {
    return null;
  }
}

/** False when it could not be written. */
function write(place: Place, text: string | null, key = KEY): boolean {
  try {
    if (text === null) globalThis[place].removeItem(key);
    else globalThis[place].setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** What may be offered to this tab, best first. */
export function keptTexts(): readonly string[] {
  const own = read('sessionStorage');
  return own === NOTHING ? [] : [own, read('localStorage')].filter((text) => text !== null);
}

/** Reads `actedAt` from a stored run without parsing all its actions. It is 0 if the run has none. */
const actionTimeOf = (text: string | null): number =>
  Number(/"actedAt":(\d{1,15})\b/.exec(text ?? '')?.[1] ?? 0);

/** The time to record for a new action. It is after the latest run's, even if the clock was set back. */
export const nextActionTime = (): number => Math.max(Date.now(), actionTimeOf(read('localStorage')) + 1);

/** A run replaces the latest one if it has a later action. Without one, it only updates itself or fills an empty place. */
function replacesLatest(text: string, hasChanged: boolean): boolean {
  const latest = read('localStorage');
  if (latest === null) return hasChanged;
  const own = actionTimeOf(text);
  const other = actionTimeOf(latest);
  return own > other || (hasChanged && own > 0 && own === other);
}

/** Keeps the run of this tab. Returns false if the browser refused to keep it for a later visit. */
export function keepText(text: string): boolean {
  const hasChanged = text !== read('sessionStorage');
  const isOwn = !hasChanged || write('sessionStorage', text);
  const isRefused = replacesLatest(text, hasChanged) && !write('localStorage', text);
  if (!isOwn && !isRefused) write('sessionStorage', null); // what the tab kept before is out of date
  return !isRefused;
}

/** Removes the latest run if it is the discarded one. Another tab may have replaced it since it was offered. */
export function discardLatest(isDiscarded: (text: string) => boolean): void {
  if (isDiscarded(read('localStorage') ?? '')) write('localStorage', null);
}

/** Removes the run of this tab, which is then offered none after a reload. */
export function discardOwn(): void {
  if (!write('sessionStorage', NOTHING)) write('sessionStorage', null);
}

const SHOWN_AT = 'hashslot.shownAt';

/** The address at which this tab shows its kept run, or null while it shows another. */
export const keepAddress = (address: string | null): boolean => write('sessionStorage', address, SHOWN_AT);

/** The run that this tab showed at that address when it was left. */
export const textShownAt = (address: string): string | null =>
  read('sessionStorage', SHOWN_AT) === address ? read('sessionStorage') : null;

const PLAYBACK = 'hashslot.playback';

export const keepPlayback = (text: string): boolean => write('sessionStorage', text, PLAYBACK);
export const keptPlayback = (): string => read('sessionStorage', PLAYBACK) ?? '';
