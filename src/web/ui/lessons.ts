// The way to lessons, for what may come upon one: an address, a link, a file. A figure in another page has none.
// Boundary: src/web/panels/learn knows lessons; main.tsx says how it is loaded.
import type { Query } from '../../runs/share/query';
import type { ShareRefusal } from '../../runs/share/refusal';
import type { Opening } from '../store';

interface Lessons {
  /** The run with which the step of an address begins; null when there is none. `link` is the hash without its #. */
  begin(query: Query, link: string): Promise<Opening | ShareRefusal | null>;
  /** Goes to the step of another address. False when it names none. */
  follow(query: Query, link: string): Promise<boolean>;
  /** Opens a text as a lesson. */
  open(text: string): Promise<ShareRefusal | null>;
}

export const lessons: { load: (() => Promise<Lessons>) | null } = { load: null };
