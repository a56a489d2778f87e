// The inputs of the teacher's dialog besides pasted links: persistent text fields, custom lessons, and
// dropped or chosen files.
import { useCallback, useEffect, useState } from 'react';
import { tableOfExport } from '../../class/chats.ts';
import { readStudents } from '../../class/classList.ts';
import type { Lesson } from '../../lesson.ts';
import { ownLessonsIn } from '../../class/ownLessons.ts';
import { linksIn } from '../../class/pasted.ts';
import { printLessonLink } from '../../../runs/share/codec.ts';
import { isLessonLink } from '../../../runs/urls/query.ts';
import { isRefusal, limits } from '../../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { isMistake, isNotText, readText } from '../../../runs/transcript/index.ts';
import type { Mistake } from '../../../runs/transcript/index.ts';
import { useStore } from '../../../web/store/index.ts';
import { useLazyImport } from '../../../web/ui/loading/lazyComponent.tsx';
import { readItem, replaceSessionItem } from '../../../web/store/browserStorage.ts';

/** An in-memory copy of the fields, for when sessionStorage is full or blocked. */
const fallbackTexts = new Map<string, string>();

/**
 * Like `useState` for a text field, but stored in sessionStorage. The text survives closing the dialog and a
 * reload. It is deleted with the tab, because it has students' names.
 */
export function useSessionText(name: string) {
  const key = `hashslot.class.${name}`;
  const state = useState(() => fallbackTexts.get(key) ?? readItem('sessionStorage', key) ?? '');
  const [text] = state;
  useEffect(() => {
    fallbackTexts.set(key, text);
    replaceSessionItem(key, text);
  }, [key, text]);
  return state;
}

/** The teacher's custom lessons, or the error that kept them from being read. */
export interface CustomLessons {
  readonly lessons: readonly Lesson[];
  /** The link to each lesson. Null if the browser cannot make one. */
  readonly links: readonly (string | null)[];
  readonly error: Mistake | ShareRefusal | null;
}

const noCustomLessons: CustomLessons = { lessons: [], links: [], error: null };

/**
 * Parses the custom lessons in the teacher's text. If the text is empty, it uses the custom lesson that is
 * open on the page, if any.
 */
export function useCustomLessons(typed: string): CustomLessons {
  const openLessonId = useStore(({ opened }) => opened?.world.lesson?.id ?? '');
  const text = typed.trim() === '' ? (isLessonLink(openLessonId) ? openLessonId : '') : typed;
  const read = useCallback(async (): Promise<CustomLessons> => {
    if (text === '') return noCustomLessons;
    const found = await ownLessonsIn(text);
    if (isMistake(found) || isRefusal(found)) return { ...noCustomLessons, error: found };
    const links = await Promise.all(found.map((each) => printLessonLink(each.text)));
    return { lessons: found.map(({ lesson }) => lesson), links, error: null };
  }, [text]);
  return useLazyImport(read).value ?? noCustomLessons;
}

export type TeacherFile =
  | { readonly list: string }
  | { readonly lesson: string }
  | { readonly names: string }
  | ShareRefusal;

/**
 * Reads a teacher's file and classifies it. A file with handed-in links is a `list`. Any other file is a
 * `lesson` if it is Markdown or has a lesson's link, `names` if it is a class roster, and otherwise a `list`
 * too.
 */
export async function readTeacherFile(file: File): Promise<TeacherFile> {
  if (file.size > limits.fileBytes) return { why: 'tooLarge', limit: limits.fileBytes };
  const bytes = await file.arrayBuffer().catch(() => null);
  if (bytes === null) return { why: 'unreadable' };
  const text = readText(new Uint8Array(bytes));
  if (isNotText(text)) return { why: 'notText', reason: text };
  const links = linksIn(text);
  if (!links.some(({ task }) => task) && /^# |#l\d+:/m.test(text)) return { lesson: text };
  const isChat = tableOfExport(text) !== null || /^\s*[[{<]/.test(text);
  return links.length === 0 && !isChat && readStudents(text).length > 1 ? { names: text } : { list: text };
}

/**
 * Passes files that are dropped anywhere to `onFiles` while the dialog is open, so that they do not replace
 * the page's run.
 */
export function useDroppedFiles(onFiles: (files: readonly File[]) => void): void {
  useEffect(() => {
    const listeners = new AbortController();
    const onDrag = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.stopPropagation();
      event.preventDefault();
      if (event.type === 'drop') onFiles([...event.dataTransfer.files]);
    };
    for (const type of ['dragenter', 'dragover', 'drop'] as const)
      addEventListener(type, onDrag, { capture: true, signal: listeners.signal });
    return () => listeners.abort();
  }, [onFiles]);
}
