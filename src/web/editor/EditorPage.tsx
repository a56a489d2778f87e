// The editor's page: its head, the draft that is open, and all ways to open another.
import { useEffect, useEffectEvent, useState } from 'react';
import type { Catalogue } from '../../i18n';
import { printTranscriptLink } from '../../runs/share/codec';
import { languageCodes, languages } from '../../runs/share/languages';
import { isRefusal, limits } from '../../runs/share/refusal';
import type { ShareRefusal } from '../../runs/share/refusal';
import { MANUAL_META } from '../../runs/share/siteFiles';
import { isNotText, readText } from '../../runs/transcript';
import { exampleOf } from '../gallery/examples';
import { metaContent } from '../offline/register';
import { Outcome, useCopying } from '../ui/copying';
import type { Copying } from '../ui/copying';
import { ErrorBoundary } from '../ui/part';
import { LanguageProvider, useWords } from '../ui/words';
import { arrive } from './arrival';
import type { Arrival } from './arrival';
import { draftOf, isWhole } from './draft';
import type { Draft } from './draft';
import { identified, keep } from './drafts';
import type { KeptDraft } from './drafts';
import { Examples } from './Examples';
import { SITE, editorTexts, useEditorTexts } from './page';
import { Workspace } from './Workspace';

interface HeadProps {
  readonly draft: KeptDraft;
  readonly copying: Copying;
  readonly onExamples: () => void;
}

function Head({ draft, copying, onExamples }: HeadProps) {
  const [texts, { language, labels, share }] = [useEditorTexts(), useWords()];
  const manual = metaContent(MANUAL_META);
  async function copyLink(): Promise<void> {
    const link = await printTranscriptLink(draft.text);
    if (link === null) return copying.say(share.why({ why: 'tooLarge', limit: limits.bytes }));
    await copying.copyText(
      new URL(`?${new URLSearchParams(draft.options)}#${link}`, location.href).href,
      texts.linkCopied,
    );
  }
  return (
    <header className="editor-head">
      <a className="logo" href={`${SITE}?lang=${language}`}>
        hash<span>slot</span>
      </a>
      <h1>{texts.title}</h1>
      <button type="button" onClick={onExamples}>
        {draft.example ? `${texts.examples}: ${exampleOf(draft.example, language).title}` : texts.examples}
      </button>
      <nav>
        <button type="button" className="quiet" onClick={() => copying.attempt(copyLink)}>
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

async function draftOfFile(file: File): Promise<Draft | ShareRefusal> {
  if (file.size > limits.fileBytes) return { why: 'tooLarge', limit: limits.bytes };
  const bytes = await file.arrayBuffer().catch(() => null);
  const text = bytes && readText(new Uint8Array(bytes));
  if (text === null) return { why: 'unreadable' };
  return isNotText(text) ? { why: 'notText', reason: text } : draftOf(text);
}

function Editor({ first }: { readonly first: Arrival }) {
  const [texts, { language, share }] = [useEditorTexts(), useWords()];
  const copying = useCopying();
  // Each opening gets a text field of its own.
  const [{ draft, refusal, opening }, setOpened] = useState({ ...first, opening: first.draft.id });
  const [isChoosing, setChoosing] = useState(false);
  const [isKept, setKept] = useState(true);
  // oxlint-disable-next-line react/set-state-in-effect -- only storage knows whether it takes the draft
  useEffect(() => setKept(keep(draft)), [draft]);

  function open(other: KeptDraft): void {
    copying.say(null);
    setOpened({ draft: other, refusal: null, opening: other.id });
  }
  const bring = (reading: Promise<Draft | ShareRefusal>): void =>
    copying.attempt(async () => {
      const read = await reading;
      if (isRefusal(read)) setOpened((old) => ({ ...old, refusal: read }));
      else open(identified(read));
    });
  function paste(text: string): boolean {
    if (isWhole(text)) bring(draftOf(text));
    return isWhole(text);
  }
  const drop = useEffectEvent((event: DragEvent) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    const [file] = event.dataTransfer.files;
    if (event.type === 'drop' && file) bring(draftOfFile(file));
  });
  useEffect(() => {
    const listening = new AbortController();
    addEventListener('dragover', drop, listening);
    addEventListener('drop', drop, listening);
    addEventListener(
      'hashchange',
      () => void arrive(language).then((arrival) => setOpened({ ...arrival, opening: arrival.draft.id })),
      listening,
    );
    return () => listening.abort();
  }, [language]);

  function change(changed: (old: KeptDraft) => KeptDraft): void {
    copying.say(null);
    setOpened((old) => ({ ...old, draft: changed(old.draft), refusal: null }));
  }
  return (
    <div className="editor">
      <Head draft={draft} copying={copying} onExamples={() => setChoosing(true)} />
      <div className="editor-notices">
        <Outcome copying={copying} />
        {refusal && <p role="alert">{`${texts.refused} ${share.why(refusal)}`}</p>}
        {!isKept && <p role="alert">{texts.notKept}</p>}
      </div>
      <ErrorBoundary>
        <Workspace key={opening} draft={draft} onDraft={change} onPaste={paste} />
      </ErrorBoundary>
      {isChoosing && <Examples onOpen={open} onClose={() => setChoosing(false)} />}
    </div>
  );
}

export function EditorPage({ words, first }: { readonly words: Catalogue; readonly first: Arrival }) {
  useEffect(() => void (document.title = `${editorTexts[words.language].title} · Hashslot`), [words]);
  return (
    <LanguageProvider first={words}>
      <Editor first={first} />
    </LanguageProvider>
  );
}
