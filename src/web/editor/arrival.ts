// The draft with which the editor opens: that of the address, of the tab, or of the last visit; else the first example.
import type { Language } from '../../i18n';
import { isRefusal } from '../../runs/share/refusal';
import type { ShareRefusal } from '../../runs/share/refusal';
import { exampleNames } from '../gallery/examples';
import type { ExampleName } from '../gallery/examples';
import { draftOfLink, exampleDraft } from './draft';
import { draftOfTab, earlierDrafts, identified } from './drafts';
import type { KeptDraft } from './drafts';

export interface Arrival {
  readonly draft: KeptDraft;
  /** Why the link in the address was not opened. */
  readonly refusal: ShareRefusal | null;
}

export const openExample = (name: ExampleName, language: Language): KeptDraft =>
  identified(exampleDraft(name, language), name);

function lastDraft(language: Language): KeptDraft {
  const [kept, [earlier]] = [draftOfTab(), earlierDrafts()];
  if (kept?.example) return { ...kept, text: exampleDraft(kept.example, language).text };
  return kept ?? earlier ?? openExample('hash-tags', language);
}

/** Afterwards the address has only the language, so that a reload keeps what was typed since. */
export async function arrive(language: Language): Promise<Arrival> {
  const { search, hash, pathname } = location;
  const values = new URLSearchParams(search);
  history.replaceState(null, '', values.has('lang') ? `${pathname}?lang=${language}` : pathname);
  const example = exampleNames.find((name) => name === values.get('example'));
  if (hash.length <= 1)
    return { draft: example ? openExample(example, language) : lastDraft(language), refusal: null };
  const linked = await draftOfLink(search, hash.slice(1));
  return isRefusal(linked)
    ? { draft: lastDraft(language), refusal: linked }
    : { draft: identified(linked), refusal: null };
}
