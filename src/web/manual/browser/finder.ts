// The search dialog: a combobox with a list of results. It loads the passages when it is first opened.
import { loadSettings } from '../../store/settings';
import { SEARCH_INDEX } from '../paths';
import { createSearch } from '../search';
import type { Marked, Passage, Result } from '../search';
import { create, dialogAt, one, words } from './dom';

const root = document.documentElement.dataset['root'] ?? '';

let loading: Promise<ReturnType<typeof createSearch> | null> | null = null;

/** Null if it fails. The next call tries again. */
const load = () =>
  (loading ??= fetch(root + SEARCH_INDEX)
    .then(async (response) => createSearch((await response.json()) as Passage[]))
    .catch(() => (loading = null)));

const marked = (pieces: Marked) => pieces.map((piece, index) => (index % 2 ? create('mark', piece) : piece));

function optionOf({ href, title, excerpt }: Result, index: number): HTMLElement {
  const option = create('a', create('b', ...marked(title)), ' ', create('span', ...marked(excerpt)));
  option.setAttribute('role', 'option');
  return Object.assign(option, { href: root + href, id: `Result${index}`, tabIndex: -1 });
}

export function startFinder(): void {
  const [dialog, input] = [dialogAt('.finder'), one<HTMLInputElement>('.finder input')];
  const [list, status] = [one('#Results'), one('.finder [role=status]')];
  let options: HTMLElement[] = [];
  let chosen = 0;

  function choose(index: number): void {
    chosen = (index + options.length) % options.length;
    options.forEach((option, at) => option.setAttribute('aria-selected', String(at === chosen)));
    input.setAttribute('aria-activedescendant', options[chosen]?.id ?? '');
    options[chosen]?.scrollIntoView({ block: 'nearest' });
  }

  async function update(): Promise<void> {
    const search = await load();
    options = search?.(input.value).map(optionOf) ?? [];
    list.replaceChildren(...options);
    list.hidden = options.length === 0;
    input.setAttribute('aria-expanded', String(!list.hidden));
    const found = input.value.trim() ? words.results(options.length) : words.searchHint;
    status.textContent = search ? found : words.searchFailed;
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
    if (event.key === 'Enter') options[chosen]?.click();
    else if (event.key === 'ArrowDown') choose(chosen + 1);
    else if (event.key === 'ArrowUp') choose(chosen - 1);
    else return;
    event.preventDefault();
  };
  addEventListener('keydown', (event) => {
    const isSlash = event.key === '/' && !dialog.open && loadSettings().shortcuts !== false;
    if (event.ctrlKey || event.metaKey ? event.code !== 'KeyK' || event.shiftKey : !isSlash) return;
    event.preventDefault();
    open();
  });
}
