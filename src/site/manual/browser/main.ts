// The script of the manual, built as docs/manual.js. It runs in <head>, so that the first paint has the right
// theme. The style sheet loads before it, so that its measurements see the final layout.
import { copyToClipboard } from '../../../web/ui/browser/clipboard.ts';
import { createElement, setUpDialog, language, requireElement } from '../../browser/dom.ts';
import { manualTexts } from '../texts.ts';
import { followMove } from './moved.ts';
import { followTheme, setUpThemeButton } from './theme.ts';
import '../../../scene/draw/fonts.css';
import '../../../web/ui/styles/controls.css';
import '../../template/prose.css';
import './layout.css';
import './text.css';

const words = manualTexts[language];
const COPIED_NOTICE_MS = 2000;

followTheme();
document.addEventListener('DOMContentLoaded', () => {
  followMove();
  setUpThemeButton();
  setUpNavigation();
  setUpScrollSpy();
  document.querySelectorAll('.code').forEach(addCopyButton);
});

function setUpNavigation(): void {
  const pages = requireElement('.pages');
  const drawer = setUpDialog('.drawer');
  const copied = drawer.appendChild(pages.cloneNode(true) as HTMLElement);
  scrollToCurrentLink(pages);
  requireElement('header .menu').onclick = () => {
    drawer.showModal();
    scrollToCurrentLink(copied);
  };
}

/**
 * Scrolls a navigation list to its current link. `scrollIntoView` would also scroll the page, and move the
 * starting point of Tab.
 */
function scrollToCurrentLink(list: HTMLElement): void {
  const link = list.querySelector('[aria-current]')?.getBoundingClientRect();
  const { top, bottom, height } = list.getBoundingClientRect();
  if (link && (link.top < top || link.bottom > bottom)) list.scrollTop += link.top - top - height / 2;
}

/** A scroll spy: highlights the section that is being read in the page's table of contents. */
function setUpScrollSpy(): void {
  const outline = document.querySelector<HTMLElement>('nav.outline');
  if (!outline) return;
  const links = [...outline.querySelectorAll('a')];
  const topOf = ({ hash }: HTMLAnchorElement): number =>
    document.getElementById(decodeURIComponent(hash.slice(1)))?.getBoundingClientRect().top ?? Infinity;
  const mark = (): void => {
    // The last sections cannot reach the top of the window.
    const isAtEnd = scrollY > 0 && scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
    const chosen = links.find((link) => link.hash === location.hash && topOf(link) > 0);
    const current = isAtEnd ? (chosen ?? links.at(-1)) : links.findLast((link) => topOf(link) < 120);
    for (const link of links)
      if (link === current) link.setAttribute('aria-current', 'location');
      else link.removeAttribute('aria-current');
    scrollToCurrentLink(outline);
  };
  for (const type of ['scroll', 'hashchange']) addEventListener(type, mark);
  mark();
}

function addCopyButton(block: Element): void {
  const code = block.querySelector('code') as HTMLElement;
  const button = block.appendChild(createElement('button', words.copy));
  button.setAttribute('aria-live', 'polite');
  button.onclick = async () => {
    const isCopied = await copyToClipboard(code.textContent.trimEnd()); // a shell would run a line with its line end
    if (!isCopied) getSelection()?.selectAllChildren(code);
    button.textContent = isCopied ? words.copied : words.selected;
    setTimeout(() => (button.textContent = words.copy), COPIED_NOTICE_MS);
  };
}
