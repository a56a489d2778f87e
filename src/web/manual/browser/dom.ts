// What the parts of the manual's script share: the page's texts, and its elements and dialogs.
import { isLanguage } from '../../../runs/share/languages';
import { texts } from '../texts';

const { lang } = document.documentElement;
export const words = texts[isLanguage(lang) ? lang : 'en'];

/** An element that page.ts writes into every page. */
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
