// The search dialog of the static pages: a combobox with a list of results. The search index is lazy loaded
// when it first opens.
import { loadSettings } from '../../store/settings';
import { MANUAL_LINK } from '../../../runs/share/siteFiles';
import { MANUAL_INDEX, searchIndex } from '../../../runs/share/sitePaths';
import { createSearch } from '../search';
import type { Marked, Passage, Result } from '../search';
import { siteTexts } from '../texts';
import { create, dialogAt, language, one } from './dom';

const words = siteTexts[language];
const fromRoot = (path: string): string => (one('header.site').dataset['root'] ?? '') + path;

const passagesAt = async (path: string): Promise<Passage[]> =>
  (await fetch(fromRoot(path))).json() as Promise<Passage[]>;

/**
 * Downloads the passages, and returns the search function. The manual is not saved for offline use, so the
 * search also works without it.
 */
async function loadAll(): Promise<ReturnType<typeof createSearch>> {
  const manual = document.querySelector(`[${MANUAL_LINK}]`) ? passagesAt(MANUAL_INDEX).catch(() => []) : [];
  return createSearch([...(await passagesAt(searchIndex(language))), ...(await manual)], language);
}

let loading: ReturnType<typeof loadAll> | null = null;

/**
 * Returns the search function, which is loaded once. Resolves with null if that fails, and the next call
 * tries again.
 */
const load = () => (loading ??= loadAll()).catch(() => (loading = null));

const marked = (pieces: Marked) => pieces.map((piece, index) => (index % 2 ? create('mark', piece) : piece));

function optionOf({ href, kind, title, excerpt }: Result, index: number): HTMLElement {
  const option = create(
    'a',
    create('small', words.kinds[kind]),
    ' ',
    create('b', ...marked(title)),
    ' ',
    create('span', ...marked(excerpt)),
  );
  option.setAttribute('role', 'option');
  return Object.assign(option, { href: fromRoot(href), id: `Result${index}`, tabIndex: -1 });
}

export function startFinder(): void {
  const dialog = dialogAt('.finder');
  const input = one<HTMLInputElement>('.finder input');
  const list = one('#Results');
  const status = one('.finder [role=status]');
  let options: HTMLElement[] = [];
  let activeIndex = 0;

  function choose(index: number): void {
    activeIndex = (index + options.length) % options.length;
    options.forEach((option, at) => option.setAttribute('aria-selected', String(at === activeIndex)));
    input.setAttribute('aria-activedescendant', options[activeIndex]?.id ?? '');
    options[activeIndex]?.scrollIntoView({ block: 'nearest' });
  }

  async function update(): Promise<void> {
    const search = await load();
    options = search?.(input.value).map(optionOf) ?? [];
    list.replaceChildren(...options);
    list.hidden = options.length === 0;
    input.setAttribute('aria-expanded', String(!list.hidden));
    const found = input.value.trim() ? words.results(options.length) : words.searchHint;
    status.textContent = search ? found : words.searchFailed;
    one('.finder .browse').hidden = !list.hidden || input.value.trim() === '';
    choose(0);
  }

  function open(): void {
    if (!dialog.open) dialog.showModal();
    input.select();
    void update();
  }

  one('header .search').onclick = open;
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
