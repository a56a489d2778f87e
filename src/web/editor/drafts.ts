// Keeps what was written: the tab's draft for a reload, and the drafts of all tabs for a later visit.
// An edit replaces only the very version that it began with, so a tab never overwrites what another has written.
// Boundary: storage may throw, and may hold anything; both count as "nothing kept".
import { UNNUMBERED_DRAFT_RULES } from '../../runs/share/blockRules';
import { asWrittenUnder } from '../../runs/share/oldLines';
import { RULES } from '../../runs/share/rules';
import { exampleNames } from '../gallery/examples';
import type { ExampleName } from '../gallery/examples';
import type { Draft } from './draft';

export interface KeptDraft extends Draft {
  /** Of this version. */
  readonly id: string;
  /** The example that it is, until it is changed. */
  readonly example?: ExampleName;
  /** It was opened or pasted, and not changed since. */
  readonly isUnchanged?: boolean;
}

/**
 * How a draft changes. `replaced`: most of the text is gone at once. `pasted`: all of it is from the clipboard.
 * Both begin another draft. `followed`: the editor has adapted the options to the text.
 */
export type Edit = 'edited' | 'replaced' | 'pasted' | 'followed';

/** A draft in storage names the rules that it was written under. */
type StoredDraft = KeptDraft & { readonly rules?: unknown };

type Store = () => Pick<Storage, 'getItem' | 'setItem'>;

const OF_TAB = 'hashslot.figure';
const OF_BROWSER = 'hashslot.figures';
/** Written drafts and unchanged ones are counted apart. */
export const MOST_DRAFTS = 50;

export const opened = ({ text, options }: Draft, example?: ExampleName): KeptDraft => ({
  text,
  options,
  id: crypto.getRandomValues(new Uint32Array(2)).join('-'),
  example,
  isUnchanged: true,
});

export const isSame = (a: Draft, b: Draft): boolean =>
  a.text === b.text &&
  Object.keys({ ...a.options, ...b.options }).every((name) => a.options[name] === b.options[name]);

function isDraft(value: unknown): value is StoredDraft {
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

const toStored = (draft: KeptDraft): StoredDraft => ({ ...draft, rules: RULES });

const fromStored = ({ rules, ...draft }: StoredDraft): KeptDraft => ({
  ...draft,
  text: asWrittenUnder(typeof rules === 'number' ? rules : UNNUMBERED_DRAFT_RULES, draft.text),
});

function read(store: Store, key: string): unknown {
  try {
    return JSON.parse(store().getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

function write(store: Store, key: string, value: unknown): boolean {
  try {
    store().setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

const isWorthKeeping = ({ example, text }: KeptDraft): boolean => !example && text.trim() !== '';

function latest(drafts: readonly KeptDraft[], mostUnchanged: number): readonly KeptDraft[] {
  const room = { written: MOST_DRAFTS, unchanged: mostUnchanged };
  return drafts.filter(({ isUnchanged }) => room[isUnchanged ? 'unchanged' : 'written']-- > 0);
}

/** The drafts, as one tab sees them. */
export class Drafts {
  private readonly tab: Store;
  private readonly browser: Store;
  /** What the browser has refused stays here while the page is open. */
  private refused: readonly KeptDraft[] = [];
  private isInTab = true;
  /** The draft that is open; at first, the one before the reload. */
  current: KeptDraft | null;

  constructor({ tab, browser }: { readonly tab: Store; readonly browser: Store }) {
    this.tab = tab;
    this.browser = browser;
    const kept = read(tab, OF_TAB);
    this.current = isDraft(kept) ? fromStored(kept) : null;
  }

  get isAllKept(): boolean {
    return this.isInTab && this.refused.length === 0;
  }

  /** The latest first, and equal ones once. */
  list(): readonly KeptDraft[] {
    const all = [...this.refused, ...this.stored()];
    return all.filter((draft, i) => all.findIndex((other) => isSame(draft, other)) === i);
  }

  /** Makes it the tab's draft. Other tabs see nothing of that. */
  show(draft: KeptDraft): KeptDraft {
    this.isInTab = write(this.tab, OF_TAB, toStored(draft));
    return (this.current = draft);
  }

  /** Adds the tab's draft to the list, unless it is there. */
  keep(): void {
    const draft = this.current;
    if (!draft || !isWorthKeeping(draft)) return;
    const isTwin = (other: KeptDraft) => isSame(draft, other) && (draft.isUnchanged || !other.isUnchanged);
    if (!this.stored().some(isTwin)) this.replace(draft, draft);
  }

  open(draft: KeptDraft): KeptDraft {
    this.keep();
    this.show(draft);
    this.keep();
    return draft;
  }

  change(changed: Partial<Draft>, edit: Edit): KeptDraft {
    const before = this.current ?? opened({ text: '', options: {} });
    const isUnchanged = edit === 'followed' ? before.isUnchanged : edit === 'pasted';
    const after = { ...opened({ ...before, ...changed }), isUnchanged };
    if (isSame(before, after)) return before;
    if (edit === 'replaced' || edit === 'pasted') return this.open(after);
    this.replace(before, after);
    return this.show(after);
  }

  private stored(): readonly KeptDraft[] {
    const kept = read(this.browser, OF_BROWSER);
    return Array.isArray(kept) ? kept.filter(isDraft).map(fromStored) : [];
  }

  /** In a full storage, unchanged drafts make room for a written one. */
  private replace(before: KeptDraft, after: KeptDraft): void {
    const isOther = (draft: KeptDraft): boolean => draft.id !== before.id || !isSame(draft, before);
    const own = isWorthKeeping(after) ? [after] : [];
    const all = [...own, ...this.stored().filter(isOther)];
    const store = (mostUnchanged: number) =>
      write(this.browser, OF_BROWSER, latest(all, mostUnchanged).map(toStored));
    const isStored = store(MOST_DRAFTS) || (!after.isUnchanged && store(0));
    this.refused = [...(isStored ? [] : own), ...this.refused.filter(isOther)];
  }
}
