// Autosave for the editor: sessionStorage has the tab's draft for a reload, and localStorage the drafts of
// all tabs for a later visit. An edit replaces only the exact version that it started from, so a tab never
// overwrites another tab's work.
// Boundary: storage may throw or hold invalid data. Both count as empty.
import { UNNUMBERED_DRAFT_RULES } from '../../../runs/share/blockRules.ts';
import { asWrittenUnder } from '../../../runs/share/oldTranscripts.ts';
import { RULES } from '../../../runs/share/rules.ts';
import { exampleNames } from '../../gallery/examples.ts';
import type { ExampleName } from '../../gallery/examples.ts';
import { isSameOptions } from '../maker/options.ts';
import { requestPersistentStorage } from '../../../web/store/browserStorage.ts';
import type { Draft } from './draft.ts';

export interface SavedDraft extends Draft {
  /** A random id of this version of the draft. Every edit gets a new one. */
  readonly id: string;
  /** The name of the gallery example, if the draft is one. An edit clears it. */
  readonly example?: ExampleName;
  /** Whether the draft was opened or pasted, and not edited since. */
  readonly isUnchanged?: boolean;
}

/**
 * The kind of a change to a draft. `edited`: ordinary typing. `replaced`: most of the text went at once.
 * `pasted`: the whole text is from the clipboard. `replaced` and `pasted` begin another draft. `followed`:
 * the editor has adapted the options to the text.
 */
export type EditKind = 'edited' | 'replaced' | 'pasted' | 'followed';

/** A draft as it is stored, with the version of the simulation's rules (`RULES`) at the time of saving. */
type StoredDraft = SavedDraft & { readonly rules?: unknown };

type StorageGetter = () => Pick<Storage, 'getItem' | 'setItem'>;

const TAB_DRAFT_KEY = 'hashslot.figure';
const DRAFT_LIST_KEY = 'hashslot.figures';
/** The largest number of drafts that are saved. Edited and unchanged drafts each have this limit. */
export const MAX_DRAFTS = 50;

/** Returns a draft with a new id, marked as unchanged. */
export const createSavedDraft = ({ text, options }: Draft, example?: ExampleName): SavedDraft => ({
  text,
  options,
  id: crypto.getRandomValues(new Uint32Array(2)).join('-'),
  example,
  isUnchanged: true,
});

export const isSameDraft = (a: Draft, b: Draft): boolean =>
  a.text === b.text && isSameOptions(a.options, b.options);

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

const toStored = (draft: SavedDraft): StoredDraft => ({ ...draft, rules: RULES });

const fromStored = ({ rules, ...draft }: StoredDraft): SavedDraft => ({
  ...draft,
  text: asWrittenUnder(typeof rules === 'number' ? rules : UNNUMBERED_DRAFT_RULES, draft.text),
});

function readJson(store: StorageGetter, key: string): unknown {
  try {
    return JSON.parse(store().getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

function writeJson(store: StorageGetter, key: string, value: unknown): boolean {
  try {
    store().setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

const isWorthKeeping = ({ example, text }: SavedDraft): boolean => !example && text.trim() !== '';

function limitDrafts(drafts: readonly SavedDraft[], maxUnchanged: number): readonly SavedDraft[] {
  const remaining = { written: MAX_DRAFTS, unchanged: maxUnchanged };
  return drafts.filter(({ isUnchanged }) => remaining[isUnchanged ? 'unchanged' : 'written']-- > 0);
}

/** One tab's access to its own draft and to the list that all tabs share. */
export class DraftStorage {
  private readonly tab: StorageGetter;
  private readonly browser: StorageGetter;
  /** The drafts that localStorage has refused. They stay in memory while the page is open. */
  private unsaved: readonly SavedDraft[] = [];
  private isTabSaved = true;
  /** The open draft. It starts as the one from before the reload, if any. */
  current: SavedDraft | null;

  constructor({ tab, browser }: { readonly tab: StorageGetter; readonly browser: StorageGetter }) {
    this.tab = tab;
    this.browser = browser;
    const kept = readJson(tab, TAB_DRAFT_KEY);
    this.current = isDraft(kept) ? fromStored(kept) : null;
  }

  get isAllKept(): boolean {
    return this.isTabSaved && this.unsaved.length === 0;
  }

  /** Returns the saved drafts, newest first and without duplicates. */
  list(): readonly SavedDraft[] {
    const all = [...this.unsaved, ...this.stored()];
    return all.filter((draft, i) => all.findIndex((other) => isSameDraft(draft, other)) === i);
  }

  /** Makes a draft the tab's open one, without changing the shared list. */
  show(draft: SavedDraft): SavedDraft {
    this.isTabSaved = writeJson(this.tab, TAB_DRAFT_KEY, toStored(draft));
    return (this.current = draft);
  }

  /** Adds the open draft to the shared list, unless it is there already, empty or an example. */
  keep(): void {
    const draft = this.current;
    if (!draft || !isWorthKeeping(draft)) return;
    const isDuplicate = (other: SavedDraft) =>
      isSameDraft(draft, other) && (draft.isUnchanged || !other.isUnchanged);
    if (!this.stored().some(isDuplicate)) this.replace(draft, draft);
  }

  /** Opens a draft. Both it and the previous one are added to the shared list. */
  open(draft: SavedDraft): SavedDraft {
    this.keep();
    this.show(draft);
    this.keep();
    return draft;
  }

  /** Applies an edit to the open draft, saves it, and returns the new version. */
  change(changed: Partial<Draft>, edit: EditKind): SavedDraft {
    const before = this.current ?? createSavedDraft({ text: '', options: {} });
    const isUnchanged = edit === 'followed' ? before.isUnchanged : edit === 'pasted';
    const after = { ...createSavedDraft({ ...before, ...changed }), isUnchanged };
    if (isSameDraft(before, after)) return before;
    if (edit === 'replaced' || edit === 'pasted') return this.open(after);
    this.replace(before, after);
    return this.show(after);
  }

  private stored(): readonly SavedDraft[] {
    const kept = readJson(this.browser, DRAFT_LIST_KEY);
    return Array.isArray(kept) ? kept.filter(isDraft).map(fromStored) : [];
  }

  /**
   * Replaces one version of a draft in the shared list. If storage is full, unchanged drafts are dropped to
   * make room for an edited one.
   */
  private replace(before: SavedDraft, after: SavedDraft): void {
    const isOther = (draft: SavedDraft): boolean => draft.id !== before.id || !isSameDraft(draft, before);
    const added = isWorthKeeping(after) ? [after] : [];
    const all = [...added, ...this.stored().filter(isOther)];
    const trySave = (maxUnchanged: number) =>
      writeJson(this.browser, DRAFT_LIST_KEY, limitDrafts(all, maxUnchanged).map(toStored));
    const isStored = trySave(MAX_DRAFTS) || (!after.isUnchanged && trySave(0));
    if (isStored && added.length > 0 && !after.isUnchanged) requestPersistentStorage();
    this.unsaved = [...(isStored ? [] : added), ...this.unsaved.filter(isOther)];
  }
}
