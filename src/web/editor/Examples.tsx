// The gallery to start from, and the drafts that this browser has kept.
import { useState } from 'react';
import { exampleNames, exampleOf } from '../gallery/examples';
import { DialogFrame } from '../ui/DialogFrame';
import { useWords } from '../ui/words';
import { openExample } from './arrival';
import { MOST_DRAFTS, earlierDrafts, identified } from './drafts';
import type { KeptDraft } from './drafts';
import { useEditorTexts } from './page';

const BLANK = { text: 'cluster masters=3 replicas=1\n', options: {} };

/** Its last headline, or else its first line. */
const nameOf = ({ text, options }: KeptDraft): string =>
  options['title'] ??
  [...text.matchAll(/^\s*mark \S+ "(.+)"/gm)].at(-1)?.[1] ??
  text.trim().split('\n', 1).join();

interface Props {
  readonly onOpen: (draft: KeptDraft) => void;
  readonly onClose: () => void;
}

export function Examples({ onOpen, onClose }: Props) {
  const [texts, { language }] = [useEditorTexts(), useWords()];
  const [drafts] = useState(earlierDrafts);
  const choose = (button: HTMLElement, draft: KeptDraft): void => {
    button.closest('dialog')?.close();
    onOpen(draft);
  };
  return (
    <DialogFrame title={texts.examples} wide onClose={onClose}>
      <section className="drafts">
        <h3>
          {texts.drafts} <span className="muted">{texts.draftsHint(MOST_DRAFTS)}</span>
        </h3>
        <button
          type="button"
          className="primary"
          onClick={({ currentTarget }) => choose(currentTarget, identified(BLANK))}
        >
          {texts.blank}
        </button>
        {drafts.map((draft) => (
          <button key={draft.id} type="button" onClick={({ currentTarget }) => choose(currentTarget, draft)}>
            {nameOf(draft)}
          </button>
        ))}
      </section>
      <div className="examples">
        {exampleNames.map((name) => (
          <button
            key={name}
            type="button"
            onClick={({ currentTarget }) => choose(currentTarget, openExample(name, language))}
          >
            <img src={`./gallery/${language}/${name}.svg`} alt="" />
            <b>{exampleOf(name, language).title}</b>{' '}
            <span className="muted">{exampleOf(name, language).summary}</span>
          </button>
        ))}
      </div>
    </DialogFrame>
  );
}
