// What a teacher brings to the table of a class, besides pasted links: own lessons, and files that are dropped or chosen.
import { useCallback, useEffect, useState } from 'react';
import { tableOfExport } from '../../../../lessons/class/chats';
import { readClassFile, readStudents } from '../../../../lessons/class/classList';
import type { Lesson } from '../../../../lessons/lesson';
import { ownLessonsIn } from '../../../../lessons/class/ownLessons';
import { linksIn } from '../../../../lessons/class/pasted';
import { printLessonLink } from '../../../../runs/share/codec';
import { isLessonLink } from '../../../../runs/share/query';
import { isRefusal, limits } from '../../../../runs/share/refusal';
import type { ShareRefusal } from '../../../../runs/share/refusal';
import { isMistake, isNotText } from '../../../../runs/transcript';
import type { Mistake } from '../../../../runs/transcript';
import { useStore } from '../../../store';
import { useLater } from '../../../ui/part';

/** For a storage that is full or forbidden. */
const typedTexts = new Map<string, string>();

/** A field of the table. It outlives the dialog and a reload, but not the tab: it has the names of students. */
export function useKeptText(name: string) {
  const key = `hashslot.class.${name}`;
  const state = useState(() => {
    try {
      return typedTexts.get(key) ?? sessionStorage.getItem(key) ?? '';
    } catch {
      return '';
    }
  });
  const [text] = state;
  useEffect(() => {
    typedTexts.set(key, text);
    try {
      sessionStorage.removeItem(key);
      sessionStorage.setItem(key, text);
    } catch {
      // Then it stays until the page is left.
    }
  }, [key, text]);
  return state;
}

export interface Own {
  readonly lessons: readonly Lesson[];
  /** The link of each; null where the browser cannot make one. */
  readonly links: readonly (string | null)[];
  readonly wrong: Mistake | ShareRefusal | null;
}

const none: Own = { lessons: [], links: [], wrong: null };

/** Without a text, it is the own lesson that is open behind the dialog. */
export function useOwnLessons(typed: string): Own {
  const open = useStore(({ opened }) => opened?.world.lesson?.id ?? '');
  const text = typed.trim() === '' ? (isLessonLink(open) ? open : '') : typed;
  const read = useCallback(async (): Promise<Own> => {
    if (text === '') return none;
    const found = await ownLessonsIn(text);
    if (isMistake(found) || isRefusal(found)) return { ...none, wrong: found };
    const links = await Promise.all(found.map((each) => printLessonLink(each.text)));
    return { lessons: found.map(({ lesson }) => lesson), links, wrong: null };
  }, [text]);
  return useLater(read).value ?? none;
}

export type Brought =
  | { readonly list: string }
  | { readonly lesson: string }
  | { readonly names: string }
  | ShareRefusal;

/** A file with links to runs is a list. Another one is a lesson if it is Markdown or has a lesson's link, or else may name the students. */
export async function readBrought(file: File): Promise<Brought> {
  if (file.size > limits.fileBytes) return { why: 'tooLarge', limit: limits.fileBytes };
  const bytes = await file.arrayBuffer().catch(() => null);
  if (bytes === null) return { why: 'unreadable' };
  const text = readClassFile(new Uint8Array(bytes));
  if (isNotText(text)) return { why: 'notText', reason: text };
  const links = linksIn(text);
  if (!links.some(({ task }) => task) && /^# |#l\d+:/m.test(text)) return { lesson: text };
  const isChat = tableOfExport(text) !== null || /^\s*[[{<]/.test(text);
  return links.length === 0 && !isChat && readStudents(text).length > 1 ? { names: text } : { list: text };
}

/** While the dialog is open, dropped files are its own, and do not replace the run behind it. */
export function useDroppedFiles(take: (files: readonly File[]) => void): void {
  useEffect(() => {
    const over = new AbortController();
    const hear = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.stopPropagation();
      event.preventDefault();
      if (event.type === 'drop') take([...event.dataTransfer.files]);
    };
    for (const type of ['dragenter', 'dragover', 'drop'] as const)
      addEventListener(type, hear, { capture: true, signal: over.signal });
    return () => over.abort();
  }, [take]);
}
