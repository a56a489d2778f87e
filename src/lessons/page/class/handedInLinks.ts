// Stores the links that students have handed in on this device in localStorage, for a teacher who collects
// them without a network. A new student does not erase them.
// Source: docs/class.md.
// Boundary: if storage is full or blocked, nothing is stored and nothing is thrown.
import { readJsonItem, requestPersistentStorage, writeItem } from '../../../web/store/browserStorage.ts';

const STORAGE_KEY = 'hashslot.handedIn';
/** The most links that are stored. The oldest ones are dropped first. */
const MAX_STORED_LINKS = 200;

export interface HandedInLink {
  /** The student's random id, the student number and the lesson, separated by spaces. */
  readonly key: string;
  readonly address: string;
  /** The name of the lesson, or the link of a custom one. */
  readonly lesson: string;
}

const isHandedInLink = (value: unknown): value is HandedInLink =>
  ['key', 'address', 'lesson'].every((name) => typeof Reflect.get(Object(value), name) === 'string');

export function loadHandedInLinks(): readonly HandedInLink[] {
  const stored = readJsonItem('localStorage', STORAGE_KEY);
  return Array.isArray(stored) ? stored.filter(isHandedInLink) : [];
}

/** Writes the links to localStorage, and returns whether that worked. */
function save(entries: readonly HandedInLink[]): boolean {
  return writeItem('localStorage', STORAGE_KEY, JSON.stringify(entries.slice(-MAX_STORED_LINKS)));
}

/**
 * Stores a link, and returns whether that worked. It replaces the stored link with the same `key`, and any
 * link that the student handed in for this lesson before entering a number.
 */
export function storeHandedInLink(link: HandedInLink): boolean {
  const replaced = [link.key, link.key.replace(/ \d+ /, ' null ')];
  requestPersistentStorage();
  return save([...loadHandedInLinks().filter(({ key }) => !replaced.includes(key)), link]);
}

export const hasHandedIn = (number: number): boolean =>
  loadHandedInLinks().some(({ key }) => key.split(' ')[1] === String(number));

export const deleteHandedInLinks = (): boolean => save([]);
