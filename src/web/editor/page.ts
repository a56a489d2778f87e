// What all parts of the editor share: its texts, and where the rest of the site is.
import type { EditorTexts } from '../../i18n/editor';
import { editor as en } from '../../i18n/en/editor';
import { editor as ko } from '../../i18n/ko/editor';
import { useWords } from '../ui/words';
import { Drafts } from './drafts';

export const editorTexts = { en, ko } as const;

export const useEditorTexts = (): EditorTexts => editorTexts[useWords().language];

/** The address of the playground. */
export const SITE = new URL('..', location.href).href;

export const drafts = new Drafts({ tab: () => sessionStorage, browser: () => localStorage });
