// The links that students have handed in on this device, for a teacher who collects them without a network. A new student does not
// erase them. Source: docs/class.md. Boundary: storage that is full or forbidden keeps none, and throws nothing.

const KEY = 'hashslot.handedIn';
/** The oldest ones make room. */
const MOST_KEPT = 200;

type Entry = readonly [studentAndLesson: string, address: string];

const isEntry = (value: unknown): value is Entry =>
  Array.isArray(value) && value.length === 2 && value.every((part) => typeof part === 'string');

function load(): readonly Entry[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(KEY) ?? '[]');
    return Array.isArray(stored) ? stored.filter(isEntry) : [];
  } catch {
    return [];
  }
}

/** Returns whether it is stored. */
function save(entries: readonly Entry[]): boolean {
  try {
    localStorage.setItem(KEY, JSON.stringify(entries.slice(-MOST_KEPT)));
    return true;
  } catch {
    return false;
  }
}

export const keptLinks = (): readonly string[] => load().map(([, address]) => address);

/** It replaces the earlier link of that student for that lesson. */
export const keepLink = (studentAndLesson: string, address: string): boolean =>
  save([...load().filter(([key]) => key !== studentAndLesson), [studentAndLesson, address]]);

export const deleteKeptLinks = (): boolean => save([]);
