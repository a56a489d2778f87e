// Chooses the draft with which the editor opens: from the URL, else from this tab, else from the last visit,
// else the first example.
import type { Language } from '../../../i18n/index.ts';
import { languageCodes } from '../../../runs/languages.ts';
import { isRefusal } from '../../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { exampleNames } from '../../gallery/examples.ts';
import type { ExampleName } from '../../gallery/examples.ts';
import { writeHistory } from '../../../web/store/browserHistory.ts';
import { draftFromForm, exampleDraft } from './draft.ts';
import { isSameDraft, createSavedDraft } from './draftStorage.ts';
import type { DraftStorage, SavedDraft } from './draftStorage.ts';

export interface InitialDraft {
  readonly draft: SavedDraft;
  /** Why the link in the URL could not be opened, or null. */
  readonly refusal: ShareRefusal | null;
}

export const openExample = (name: ExampleName, language: Language): SavedDraft =>
  createSavedDraft(exampleDraft(name, language), name);

/**
 * Returns a tab's saved draft for reopening, and switches an unchanged example to the current language. An
 * earlier release marked a draft as an example even with changed options, so that mark is removed.
 */
function resumeDraft(saved: SavedDraft, language: Language): SavedDraft {
  const { example, text } = saved;
  if (!example) return saved;
  const isUnchanged = languageCodes.some((code) =>
    isSameDraft(saved, { ...exampleDraft(example, code), text }),
  );
  return isUnchanged ? { ...saved, ...exampleDraft(example, language) } : { ...saved, example: undefined };
}

/**
 * Chooses the draft to open, and makes it the tab's draft. The list of saved drafts changes only if the URL
 * displaces a draft that is not in it.
 */
export async function loadInitialDraft(
  drafts: DraftStorage,
  { search, hash }: Pick<Location, 'search' | 'hash'>,
  language: Language,
): Promise<InitialDraft> {
  const example = exampleNames.find((name) => name === new URLSearchParams(search).get('example'));
  const linked = hash.length > 1 ? await draftFromForm({ form: 'link', search, hash: hash.slice(1) }) : null;
  const tabDraft = drafts.current && drafts.show(resumeDraft(drafts.current, language));
  const urlDraft = linked
    ? !isRefusal(linked) && createSavedDraft(linked)
    : example && openExample(example, language);
  if (urlDraft) drafts.keep();
  const draft = urlDraft || (tabDraft ?? drafts.list()[0] ?? openExample('hash-tags', language));
  return { draft: drafts.show(draft), refusal: linked && isRefusal(linked) ? linked : null };
}

/**
 * Returns the URL's query string and hash, and clears all but the language from the address bar, so that a
 * reload keeps later edits.
 */
export function consumeUrl(language: Language): Pick<Location, 'search' | 'hash'> {
  const { search, hash, pathname } = location;
  writeHistory(
    'replaceState',
    null,
    new URLSearchParams(search).has('lang') ? `${pathname}?lang=${language}` : pathname,
  );
  return { search, hash };
}
