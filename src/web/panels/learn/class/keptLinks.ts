// The links that students have handed in on this device, for a teacher who collects them without a network. A new student does not
// erase them. Source: docs/class.md. Boundary: storage that is full or forbidden keeps none, and throws nothing.

const KEY = 'hashslot.handedIn';
/** The oldest ones make room. */
const MOST_KEPT = 200;

export interface KeptLink {
  /** The browser's mark for the student, the number and the lesson. */
  readonly key: string;
  readonly address: string;
  /** The name of the lesson, or the link of an own one. */
  readonly lesson: string;
}

const isKeptLink = (value: unknown): value is KeptLink =>
  ['key', 'address', 'lesson'].every((name) => typeof Reflect.get(Object(value), name) === 'string');

export function keptLinks(): readonly KeptLink[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(KEY) ?? '[]');
    return Array.isArray(stored) ? stored.filter(isKeptLink) : [];
  } catch {
    return [];
  }
}

/** Returns whether it is stored. */
function save(entries: readonly KeptLink[]): boolean {
  try {
    localStorage.setItem(KEY, JSON.stringify(entries.slice(-MOST_KEPT)));
    return true;
  } catch {
    return false;
  }
}

/** It replaces the earlier link with its key, and the one from before the student had a number. */
export function keepLink(link: KeptLink): boolean {
  const replaced = [link.key, link.key.replace(/ \d+ /, ' null ')];
  return save([...keptLinks().filter(({ key }) => !replaced.includes(key)), link]);
}

export const hasHandedIn = (number: number): boolean =>
  keptLinks().some(({ key }) => key.split(' ')[1] === String(number));

export const deleteKeptLinks = (): boolean => save([]);
