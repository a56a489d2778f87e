// What the scripts of the written pages share: the page's language, and its elements and dialogs.
import { isLanguage } from '../../../runs/share/languages';

const { lang } = document.documentElement;
export const language = isLanguage(lang) ? lang : 'en';

/** An element that every page has. */
export const one = <T extends HTMLElement>(selector: string): T => document.querySelector(selector) as T;

export function create<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, ...children: (Node | string)[]) {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

/** It closes at a click on its backdrop, its close button or a link. */
export function dialogAt(selector: string): HTMLDialogElement {
  const dialog = one<HTMLDialogElement>(selector);
  dialog.onclick = ({ target }) => {
    if (target === dialog || (target as Element).closest('.close, a')) dialog.close();
  };
  return dialog;
}
