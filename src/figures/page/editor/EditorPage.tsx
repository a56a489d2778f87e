// The root component of the figure editor: its header, its notices, and the workspace of the open draft.
import { useEffect, useState } from 'react';
import { languageCodes, languages } from '../../../runs/languages.ts';
import { MANUAL_META } from '../../../runs/urls/siteFiles.ts';
import { readExample } from '../../gallery/examples.ts';
import { metaContent } from '../../../web/offline/register.ts';
import { draftFile } from '../maker/embedCode.ts';
import { exportedOptions } from '../maker/options.ts';
import type { Options } from '../maker/options.ts';
import { figureFileName } from '../maker/pictures.ts';
import { useLanguageStore } from '../../../web/store/page/language.ts';
import { CopyFeedback, useCopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import type { CopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import { ErrorBoundary } from '../../../web/ui/loading/lazyComponent.tsx';
import { LoadErrorNotice } from '../../../web/ui/loading/LoadError.tsx';
import { saveBlob } from '../../../web/ui/browser/saveFile.ts';
import { LanguageProvider, useWords } from '../../../web/ui/words.tsx';
import type { InitialDraft } from './initialDraft.ts';
import { draftName } from './draft.ts';
import type { SavedDraft } from './draftStorage.ts';
import { ExamplesDialog } from './ExamplesDialog.tsx';
import { SITE_URL, editorTexts, useEditorTexts } from './editorContext.ts';
import { useDraft } from './useDraft.ts';
import { useDraftLink } from './useDraftLink.ts';
import { Workspace } from './Workspace.tsx';

interface EditorHeaderProps {
  readonly draft: SavedDraft;
  readonly options: Options;
  readonly copying: CopyState;
  readonly onCopyLink: () => void;
  readonly onExamples: () => void;
}

function EditorHeader({ draft, options, copying, onCopyLink, onExamples }: EditorHeaderProps) {
  const texts = useEditorTexts();
  const { language, labels } = useWords();
  const manual = metaContent(MANUAL_META);
  function save(): void {
    const name = figureFileName({ title: draftName(draft) }, '.hashslot.md');
    saveBlob(name, new Blob([draftFile(draft.text, options)], { type: 'text/markdown' }));
    copying.say(texts.saved(name));
  }
  return (
    <header className="editor-head">
      <a className="logo" href={`${SITE_URL}?lang=${language}`}>
        hash<span>slot</span>
      </a>
      <h1>{texts.title}</h1>
      <button type="button" className="has-arrow" onClick={onExamples}>
        {draft.example ? `${texts.examples}: ${readExample(draft.example, language).title}` : texts.examples}
      </button>
      <nav>
        <button type="button" className="link" onClick={save}>
          {texts.save}
        </button>
        <button type="button" className="link" onClick={onCopyLink}>
          {texts.copyLink}
        </button>
        {manual && <a href={`${manual}editor.html`}>{labels.page.manual}</a>}
        {languageCodes
          .filter((code) => code !== language)
          .map((code) => (
            <a key={code} href={`?lang=${code}`} lang={code}>
              {languages[code].name}
            </a>
          ))}
      </nav>
    </header>
  );
}

function Editor({ first }: { readonly first: InitialDraft }) {
  const texts = useEditorTexts();
  const { share, language } = useWords();
  const copying = useCopyState();
  const { draft, refusal, file, opening, isKept, open, openFile, paste, change } = useDraft(first, copying);
  const [showsExamples, setShowsExamples] = useState(false);
  const options = exportedOptions(language === 'en' ? draft.options : { lang: language, ...draft.options });
  const link = useDraftLink(draft.text, options, copying);
  return (
    <div className="editor">
      <EditorHeader
        draft={draft}
        options={options}
        onCopyLink={link.copy}
        copying={copying}
        onExamples={() => setShowsExamples(true)}
      />
      <div className="editor-notices">
        <LoadErrorNotice role="alert" />
        <CopyFeedback copying={copying} />
        {refusal && <p role="alert">{`${texts.refused(file)} ${share.why(refusal)}`}</p>}
        {link.mistake && (
          <p role="alert">
            {texts.unreadable(Math.max(1, link.mistake.line))}{' '}
            <button type="button" className="link" onClick={link.copyAsItIs}>
              {texts.copyAsItIs}
            </button>
          </p>
        )}
        {!isKept && <p role="alert">{texts.notKept}</p>}
      </div>
      <ErrorBoundary>
        <Workspace
          key={opening}
          draft={draft}
          onDraft={change}
          onPaste={paste}
          onTidied={() => copying.say(texts.tidied)}
        />
      </ErrorBoundary>
      {showsExamples && (
        <ExamplesDialog
          terms={draft.options['terms']}
          onOpen={open}
          onFile={openFile}
          onClose={() => setShowsExamples(false)}
        />
      )}
    </div>
  );
}

export function EditorPage({ first }: { readonly first: InitialDraft }) {
  const words = useLanguageStore((state) => state.catalogues.master);
  useEffect(() => void (document.title = `${editorTexts[words.language].title} · Redis · Hashslot`), [words]);
  return (
    <LanguageProvider>
      <Editor first={first} />
    </LanguageProvider>
  );
}
