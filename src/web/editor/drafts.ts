// Keeps what was written: the tab's draft for a reload, and the latest drafts of all tabs for a later visit.
// Boundary: storage may throw, and may hold anything; both count as "nothing kept".
import { exampleNames } from '../gallery/examples';
import type { ExampleName } from '../gallery/examples';
import type { Draft } from './draft';

export interface KeptDraft extends Draft {
  /** It stays the same while the draft is edited. */
  readonly id: string;
  /** The example that it is, until its text is changed. */
  readonly example?: ExampleName;
}

const OF_TAB = 'hashslot.figure';
const OF_BROWSER = 'hashslot.figures';
export const MOST_DRAFTS = 20;

export const identified = (draft: Draft, example?: ExampleName): KeptDraft => ({
  text: draft.text,
  options: draft.options,
  id: crypto.getRandomValues(new Uint32Array(2)).join('-'),
  example,
});

/** A text that has no line of the one before is another draft, so that one stays among the earlier drafts. */
export function withText(draft: KeptDraft, text: string): KeptDraft {
  const [before, now] = [draft.text, text].map((each) => new Set(each.match(/^.*\S.*$/gm)));
  const isAnother = before && before.size > 2 && ![...before].some((line) => now?.has(line));
  return isAnother ? identified({ ...draft, text }) : { ...draft, text, example: undefined };
}

function isKept(value: unknown): value is KeptDraft {
  const { id, text, options, example } = (value ?? {}) as Readonly<Record<string, unknown>>;
  return (
    typeof id === 'string' &&
    typeof text === 'string' &&
    typeof options === 'object' &&
    options !== null &&
    Object.values(options).every((option) => typeof option === 'string') &&
    (example === undefined || exampleNames.some((name) => name === example))
  );
}

function read(storage: () => Storage, key: string): unknown {
  try {
    return JSON.parse(storage().getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

export function draftOfTab(): KeptDraft | null {
  const kept = read(() => sessionStorage, OF_TAB);
  return isKept(kept) ? kept : null;
}

/** The latest first. */
export function earlierDrafts(): readonly KeptDraft[] {
  const kept = read(() => localStorage, OF_BROWSER);
  return Array.isArray(kept) ? kept.filter(isKept) : [];
}

/** An example is not worth a place among the earlier drafts. Returns false if the browser refuses. */
export function keep(draft: KeptDraft): boolean {
  try {
    sessionStorage.setItem(OF_TAB, JSON.stringify(draft));
    if (draft.example || draft.text.trim() === '') return true;
    const others = earlierDrafts().filter(({ id, text }) => id !== draft.id && text !== draft.text);
    localStorage.setItem(OF_BROWSER, JSON.stringify([draft, ...others].slice(0, MOST_DRAFTS)));
    return true;
  } catch {
    return false;
  }
}
