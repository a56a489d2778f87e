// The editor's dialog for opening a draft: a blank one, a file, one saved in this browser, or an example from
// the gallery.
import { useRef, useState } from 'react';
import { exampleNames, readExample } from '../../gallery/examples.ts';
import { ModalDialog } from '../../../web/ui/dialogs/ModalDialog.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { openExample } from './initialDraft.ts';
import { draftName } from './draft.ts';
import { MAX_DRAFTS, createSavedDraft } from './draftStorage.ts';
import type { SavedDraft } from './draftStorage.ts';
import { drafts, useEditorTexts } from './editorContext.ts';
import { exampleLineRewriter } from './exampleTerms.ts';

const BLANK_DRAFT = { text: 'cluster masters=3 replicas=1\n', options: { bare: 'yes' } };

/**
 * The length limit of a draft's tooltip. The tooltip shows the text, which tells drafts of the same name
 * apart.
 */
const MAX_TOOLTIP_LENGTH = 600;

/** Returns a new draft with the writer's terminology, which outlasts the choice of an example. */
function withTerms(draft: SavedDraft, terms: string | undefined): SavedDraft {
  if (!terms) return draft;
  const text = draft.text.split('\n').map(exampleLineRewriter(terms)).join('\n');
  return createSavedDraft({ text, options: { ...draft.options, terms } });
}

interface Props {
  /** The `terms` option of the open draft. */
  readonly terms: string | undefined;
  readonly onOpen: (draft: SavedDraft) => void;
  readonly onFile: (file: File) => void;
  readonly onClose: () => void;
}

function FileButton({ onFile }: Pick<Props, 'onFile'>) {
  const texts = useEditorTexts();
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" onClick={() => input.current?.click()}>
        {texts.openFile}
      </button>
      <input
        ref={input}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          currentTarget.closest('dialog')?.close();
          if (file) onFile(file);
        }}
      />
    </>
  );
}

export function ExamplesDialog({ terms, onOpen, onFile, onClose }: Props) {
  const texts = useEditorTexts();
  const { language } = useWords();
  const [savedDrafts] = useState(() => drafts.list());
  const unchanged = savedDrafts.filter(({ isUnchanged }) => isUnchanged);
  const choose = (button: HTMLElement, draft: SavedDraft): void => {
    button.closest('dialog')?.close();
    onOpen(draft);
  };
  const buttonFor = (draft: SavedDraft, index: number) => (
    <button
      key={index}
      type="button"
      title={draft.text.slice(0, MAX_TOOLTIP_LENGTH)}
      onClick={({ currentTarget }) => choose(currentTarget, draft)}
    >
      {draftName(draft)}
    </button>
  );
  return (
    <ModalDialog title={texts.examples} wide onClose={onClose}>
      <section className="drafts">
        <h3>
          {texts.drafts} <span className="muted">{texts.draftsHint(MAX_DRAFTS)}</span>
        </h3>
        <button
          type="button"
          className="primary"
          onClick={({ currentTarget }) =>
            choose(currentTarget, withTerms(createSavedDraft(BLANK_DRAFT), terms))
          }
        >
          {texts.blank}
        </button>
        <FileButton onFile={onFile} />
        {savedDrafts.filter(({ isUnchanged }) => !isUnchanged).map(buttonFor)}
        {unchanged.length > 0 && <h3>{texts.opened}</h3>}
        {unchanged.map(buttonFor)}
      </section>
      <div className="examples">
        {exampleNames.map((name) => (
          <button
            key={name}
            type="button"
            onClick={({ currentTarget }) =>
              choose(currentTarget, withTerms(openExample(name, language), terms))
            }
          >
            <img src={`./gallery/${language}/${name}.svg`} alt="" />
            <b>{readExample(name, language).title}</b>{' '}
            <span className="muted">{readExample(name, language).summary}</span>
          </button>
        ))}
      </div>
    </ModalDialog>
  );
}
