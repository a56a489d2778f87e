// What the editor's components share: its texts, the site's URL, and the draft storage.
import type { EditorTexts } from '../../../i18n/texts/pages/editor.ts';
import { editor as en } from '../../../i18n/en/editor.ts';
import { editor as ko } from '../../../i18n/ko/editor.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { DraftStorage } from './draftStorage.ts';

export const editorTexts = { en, ko } as const;

export const useEditorTexts = (): EditorTexts => editorTexts[useWords().language];

/** The URL of the site's root, which is the playground. */
export const SITE_URL = new URL('..', location.href).href;

export const drafts = new DraftStorage({ tab: () => sessionStorage, browser: () => localStorage });
