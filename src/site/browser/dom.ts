// DOM helpers for the scripts of the static pages, such as lessons and the manual.
import { isLanguage } from '../../runs/languages.ts';

const { lang } = document.documentElement;
export const language = isLanguage(lang) ? lang : 'en';

/** Returns the element that matches a selector. It is not checked for null, so every page must have it. */
export const requireElement = <T extends HTMLElement>(selector: string): T =>
  document.querySelector(selector) as T;

export function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  ...children: (Node | string)[]
) {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

/** Finds a dialog, and makes it close on a click on its backdrop, its close button or a link. */
export function setUpDialog(selector: string): HTMLDialogElement {
  const dialog = requireElement<HTMLDialogElement>(selector);
  dialog.onclick = ({ target }) => {
    if (target === dialog || (target as Element).closest('.close, a')) dialog.close();
  };
  return dialog;
}
