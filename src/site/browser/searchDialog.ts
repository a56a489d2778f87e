// The search dialog of the static pages: a combobox with a list of results. The search index is lazy loaded
// when it first opens.
import { loadSettings } from '../../web/store/page/settings.ts';
import { MANUAL_LINK } from '../../runs/urls/siteFiles.ts';
import { MANUAL_INDEX, searchIndex } from '../../runs/urls/sitePaths.ts';
import { createSearch } from '../search/search.ts';
import type { HighlightedText, Passage, SiteSearchResult } from '../search/search.ts';
import { siteTexts } from '../template/texts.ts';
import { createElement, setUpDialog, language, requireElement } from './dom.ts';

const words = siteTexts[language];
const fromRoot = (path: string): string => (requireElement('header.site').dataset['root'] ?? '') + path;

const fetchPassages = async (path: string): Promise<Passage[]> =>
  (await fetch(fromRoot(path))).json() as Promise<Passage[]>;

/**
 * Downloads the search indexes, and returns the search function. The manual's index is optional, since the
 * manual is not saved for offline use.
 */
async function loadSearch(): Promise<ReturnType<typeof createSearch>> {
  const manual = document.querySelector(`[${MANUAL_LINK}]`)
    ? fetchPassages(MANUAL_INDEX).catch(() => [])
    : [];
  return createSearch([...(await fetchPassages(searchIndex(language))), ...(await manual)], language);
}

let loading: ReturnType<typeof loadSearch> | null = null;

/**
 * Returns the search function, which is loaded once. Resolves with null if that fails, and the next call
 * tries again.
 */
const getSearch = () => (loading ??= loadSearch()).catch(() => (loading = null));

const renderHighlights = (pieces: HighlightedText) =>
  pieces.map((piece, index) => (index % 2 ? createElement('mark', piece) : piece));

function renderResult({ href, kind, title, excerpt }: SiteSearchResult, index: number): HTMLElement {
  const option = createElement(
    'a',
    createElement('small', words.kinds[kind]),
    ' ',
    createElement('b', ...renderHighlights(title)),
    ' ',
    createElement('span', ...renderHighlights(excerpt)),
  );
  option.setAttribute('role', 'option');
  return Object.assign(option, { href: fromRoot(href), id: `Result${index}`, tabIndex: -1 });
}

export function setUpSearchDialog(): void {
  const dialog = setUpDialog('.finder');
  const input = requireElement<HTMLInputElement>('.finder input');
  const list = requireElement('#Results');
  const status = requireElement('.finder [role=status]');
  let options: HTMLElement[] = [];
  let activeIndex = 0;

  function choose(index: number): void {
    activeIndex = (index + options.length) % options.length;
    options.forEach((option, at) => option.setAttribute('aria-selected', String(at === activeIndex)));
    input.setAttribute('aria-activedescendant', options[activeIndex]?.id ?? '');
    options[activeIndex]?.scrollIntoView({ block: 'nearest' });
  }

  async function update(): Promise<void> {
    const search = await getSearch();
    options = search?.(input.value).map(renderResult) ?? [];
    list.replaceChildren(...options);
    list.hidden = options.length === 0;
    input.setAttribute('aria-expanded', String(!list.hidden));
    const found = input.value.trim() ? words.results(options.length) : words.searchHint;
    status.textContent = search ? found : words.searchFailed;
    requireElement('.finder .browse').hidden = !list.hidden || input.value.trim() === '';
    choose(0);
  }

  function open(): void {
    if (!dialog.open) dialog.showModal();
    input.select();
    void update();
  }

  requireElement('header .search').onclick = open;
  input.oninput = update;
  input.onkeydown = (event) => {
    if (event.isComposing) return; // the key ends a Korean syllable
    if (event.key === 'Enter') options[activeIndex]?.click();
    else if (event.key === 'ArrowDown') choose(activeIndex + 1);
    else if (event.key === 'ArrowUp') choose(activeIndex - 1);
    else return;
    event.preventDefault();
  };
  if (location.hash === '#search') open();
  addEventListener('keydown', (event) => {
    const isTyping = dialog.open || event.target instanceof HTMLInputElement;
    const isSlash = event.key === '/' && !isTyping && loadSettings().shortcuts !== false;
    if (event.ctrlKey || event.metaKey ? event.code !== 'KeyK' || event.shiftKey : !isSlash) return;
    event.preventDefault();
    open();
  });
}
