// What one text says about one server, sentinel or setting, before all texts are put together.
// Boundary: types and small checks of single words. The readers make these, merge.ts joins them.
import type { Range, Server, SourceName, UnreadReason, Watched } from '../topology';

/** A server as a text refers to it: by its node id, by the run id of its process, or by its address. */
export type Reference =
  { readonly id: string } | { readonly runId: string } | { readonly host: string; readonly port: number };

/** Null stands for what the text does not say. */
export interface Sighting {
  readonly line: number;
  readonly id: string | null;
  /** Of the process: it changes with each start. An INFO without one gets a mark of its own here. */
  readonly runId: string | null;
  /** An ip or a host name, or '' if the text has none. */
  readonly host: string;
  readonly port: number;
  readonly busPort: number | null;
  readonly hostname: string | null;
  readonly role: Server['role'] | null;
  readonly master: Reference | null;
  readonly slots: readonly Range[] | null;
  readonly epoch: number | null;
  readonly state: Server['state'];
  readonly migrating: readonly SeenOpenSlot[];
  readonly importing: readonly SeenOpenSlot[];
  readonly offset: number | null;
  /** The server says this about itself, so it outweighs what others say. */
  readonly isOwn: boolean;
}

export interface SeenOpenSlot {
  readonly slot: number;
  readonly id: string;
}

/** One INFO. Whose it is can depend on all other texts. */
export interface Info {
  readonly line: number;
  /** From a title or prompt above. */
  readonly owner: Owner | null;
  readonly fields: ReadonlyMap<string, string>;
}

export interface Owner {
  readonly host: string;
  readonly port: number | null;
}

export type Finding =
  | { readonly type: 'source'; readonly source: SourceName }
  | { readonly type: 'server'; readonly seen: Sighting }
  | { readonly type: 'info'; readonly info: Info }
  | { readonly type: 'sentinel'; readonly host: string; readonly port: number; readonly isDown: boolean }
  /** `sentinels`: how many watch this master, with the one that was asked. */
  | { readonly type: 'watched'; readonly watched: Watched; readonly sentinels: number | null }
  | { readonly type: 'setting'; readonly name: string; readonly value: string }
  | { readonly type: 'cluster' }
  | { readonly type: 'unread'; readonly line: number; readonly why: UnreadReason };

/** What a reader took: the findings, and the index of the first line or word after them. */
export interface Taken {
  readonly next: number;
  readonly found: readonly Finding[];
}

const nothingKnown = {
  id: null,
  runId: null,
  host: '',
  port: 0,
  busPort: null,
  hostname: null,
  role: null,
  master: null,
  slots: null,
  epoch: null,
  state: 'ok',
  migrating: [],
  importing: [],
  offset: null,
  isOwn: false,
} as const;

export const sighting = (line: number, known: Partial<Sighting>): Sighting => ({
  ...nothingKnown,
  ...known,
  line,
});

const LAST_SLOT = 16_383;

export const isId = (word: string): boolean => /^[0-9a-f]{40}$/.test(word);

/** Null if the word is no whole number, or too large to be exact. */
export function toCount(word: string | undefined): number | null {
  return word !== undefined && /^\d{1,15}$/.test(word) ? Number(word) : null;
}

export function toPort(word: string | undefined): number | null {
  const port = toCount(word);
  return port !== null && port <= 65_535 ? port : null;
}

/** Null if these are no slots from a lower one to a higher one. */
export function toRange(first: string | undefined, last: string | undefined): Range | null {
  const [from, to] = [toCount(first), toCount(last)];
  return from !== null && to !== null && from <= to && to <= LAST_SLOT ? [from, to] : null;
}

/** An ip of either kind. A host name has another letter than a to f, and no colon. */
export const isIp = (host: string): boolean => /^\d+(?:\.\d+){3}$/.test(host) || host.includes(':');

export const isHost = (word: string): boolean =>
  word.length <= 255 && (/^[\w.-]*[a-z\d][\w.-]*$/i.test(word) || /^[\da-f:.]*:[\da-f:.%\w]*$/i.test(word));
