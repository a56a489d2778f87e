// Where the browser keeps a run. Each tab has its own, in the storage of the tab: a reload finds it again, a duplicated tab begins
// with a copy, and the browser removes it with the tab. The latest run of all tabs is kept besides, for a new tab. So there is one
// run for each open tab and one more. Boundary: texts in and out. Storage that is full or forbidden keeps nothing and throws nothing.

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

/** Keeps the run of this tab. False when a reload would not find it. */
export function keepText(text: string): boolean {
  const isLatest = write('localStorage', text);
  const isOwn = write('sessionStorage', text);
  if (isLatest && !isOwn) write('sessionStorage', null); // what the tab kept before is older than the latest one
  return isOwn || isLatest;
}

/** Removes what was offered to this tab. The latest run stays if it is another tab's. */
export function discardText(): void {
  const own = read('sessionStorage');
  if (own === null || own === read('localStorage')) write('localStorage', null);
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
