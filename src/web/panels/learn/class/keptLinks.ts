// Stores the links that students have handed in on this device in localStorage, for a teacher who collects
// them without a network. A new student does not erase them.
// Source: docs/class.md.
// Boundary: if storage is full or blocked, nothing is stored and nothing is thrown.

const KEY = 'hashslot.handedIn';
/** The most links that are stored. The oldest ones are dropped first. */
const MOST_KEPT = 200;

export interface KeptLink {
  /** The student's random id, the student number and the lesson, separated by spaces. */
  readonly key: string;
  readonly address: string;
  /** The name of the lesson, or the link of a custom one. */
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

/** Writes the links to localStorage, and returns whether that worked. */
function save(entries: readonly KeptLink[]): boolean {
  try {
    localStorage.setItem(KEY, JSON.stringify(entries.slice(-MOST_KEPT)));
    return true;
  } catch {
    return false;
  }
}

/**
 * Stores a link, and returns whether that worked. It replaces the link with the same key, and the one from
 * before the student had a number.
 */
export function keepLink(link: KeptLink): boolean {
  const replaced = [link.key, link.key.replace(/ \d+ /, ' null ')];
  return save([...keptLinks().filter(({ key }) => !replaced.includes(key)), link]);
}

export const hasHandedIn = (number: number): boolean =>
  keptLinks().some(({ key }) => key.split(' ')[1] === String(number));

export const deleteKeptLinks = (): boolean => save([]);
