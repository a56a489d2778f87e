// Starts the editor: chooses the theme, the language and the first draft, renders the page, and enables
// offline use.
import { createRoot } from 'react-dom/client';
import { english, languageFor, loadCatalogue } from '../../i18n';
import { parseQuery } from '../../runs/share/query';
import { enableOfflineUse } from '../offline/register';
import { useStore } from '../store';
import { loadInitialDraft, consumeUrl } from './initialDraft';
import { EditorPage } from './EditorPage';
import { drafts } from './editorContext';

async function mount(root: Element): Promise<void> {
  const { theme, lang } = useStore.getState().settings;
  document.documentElement.dataset['theme'] = theme;
  const language = parseQuery(location.search).lang ?? languageFor(lang, navigator.languages);
  useStore.setState(({ settings }) => ({ settings: { ...settings, lang: language } }));
  const [words, first] = await Promise.all([
    loadCatalogue(language).catch(() => english),
    loadInitialDraft(drafts, consumeUrl(language), language),
  ]);
  createRoot(root).render(<EditorPage words={words} first={first} />);
}

export const start = (root: Element): Promise<void> => {
  const mounted = mount(root);
  enableOfflineUse(mounted, () => undefined, '..').catch(() => null); // a browser may forbid all storage
  return mounted;
};
