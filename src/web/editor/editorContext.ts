// What the editor's components share: its texts, the site's URL, and the draft storage.
import type { EditorTexts } from '../../i18n/texts/pages/editor';
import { editor as en } from '../../i18n/en/editor';
import { editor as ko } from '../../i18n/ko/editor';
import { useWords } from '../ui/words';
import { DraftStorage } from './draftStorage';

export const editorTexts = { en, ko } as const;

export const useEditorTexts = (): EditorTexts => editorTexts[useWords().language];

/** The URL of the site's root, which is the playground. */
export const SITE_URL = new URL('..', location.href).href;

export const drafts = new DraftStorage({ tab: () => sessionStorage, browser: () => localStorage });
