// A hook for the editor's open draft, and for all ways to open another: a paste, a dropped file and a new
// URL.
import { useEffect, useEffectEvent, useState } from 'react';
import { isRefusal } from '../../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { tidyText } from '../../../runs/transcript/tidyText.ts';
import type { CopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { loadInitialDraft, consumeUrl } from './initialDraft.ts';
import type { InitialDraft } from './initialDraft.ts';
import { importDraft, importDraftFile, isWholeFigure } from './draft.ts';
import type { ImportedDraft, Draft } from './draft.ts';
import { createSavedDraft } from './draftStorage.ts';
import type { EditKind, SavedDraft } from './draftStorage.ts';
import { drafts, useEditorTexts } from './editorContext.ts';

interface OpenDraftState extends InitialDraft {
  /** The number of drafts opened so far. It is the React key that gives each a new text field. */
  readonly opening: number;
  /** The name of the file that could not be opened as a draft, for the error message. */
  readonly file?: string;
}

export type ChangeDraft = (change: (draft: Draft) => Partial<Draft>, edit: EditKind) => void;

export function useDraft(first: InitialDraft, { say, attempt }: CopyState) {
  const texts = useEditorTexts();
  const { language } = useWords();
  const [state, setState] = useState<OpenDraftState>({ ...first, opening: 0 });

  function show(arrival: InitialDraft): void {
    say(null);
    setState(({ opening }) => ({ ...arrival, opening: opening + 1 }));
  }
  const open = (draft: SavedDraft): void => show({ draft: drafts.open(draft), refusal: null });
  const openImported = (reading: Promise<ImportedDraft | ShareRefusal>, file?: string): void =>
    attempt(async () => {
      const read = await reading;
      if (isRefusal(read)) return setState((old) => ({ ...old, refusal: read, file }));
      open(createSavedDraft(read));
      say(
        [read.firstOf && texts.firstOf(read.firstOf), read.isTidied && texts.tidied]
          .filter(Boolean)
          .join(' '),
      );
    });
  function paste(text: string): boolean {
    const isFigure = isWholeFigure(text);
    if (isFigure) openImported(importDraft(text, tidyText));
    return isFigure;
  }
  const openFile = (file: File): void => openImported(importDraftFile(file), file.name);
  const drop = useEffectEvent((event: DragEvent) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    const [file] = event.dataTransfer.files;
    if (event.type === 'drop' && file) openFile(file);
  });
  const followAddress = useEffectEvent(() =>
    attempt(() => loadInitialDraft(drafts, consumeUrl(language), language).then(show)),
  );
  useEffect(() => {
    const listening = new AbortController();
    addEventListener('dragover', drop, listening);
    addEventListener('drop', drop, listening);
    addEventListener('hashchange', followAddress, listening);
    return () => listening.abort();
  }, []);

  const change: ChangeDraft = (changed, edit) => {
    const draft = drafts.change(changed(drafts.current ?? state.draft), edit);
    if (edit !== 'followed') say(null);
    setState((old) => ({ ...old, draft, refusal: edit === 'followed' ? old.refusal : null }));
  };
  return { ...state, isKept: drafts.isAllKept, open, openFile, paste, change };
}
