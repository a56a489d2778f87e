// Starts the editor: chooses the theme, the language and the first draft, renders the page, and enables
// offline use.
import { createRoot } from 'react-dom/client';
import { parseQuery } from '../../runs/share/query';
import { enableOfflineUse } from '../offline/register';
import { ignoreSecondTaps } from '../player/doubleTap';
import { useStore } from '../store';
import { chosenLanguage, setChosenLanguage } from '../store/page/language';
import { loadFirstLanguage } from '../ui/languageLoading';
import { loadInitialDraft, consumeUrl } from './initialDraft';
import { EditorPage } from './EditorPage';
import { drafts } from './editorContext';

async function mount(root: Element): Promise<void> {
  document.documentElement.dataset['theme'] = useStore.getState().settings.theme;
  const language = parseQuery(location.search).lang ?? chosenLanguage();
  setChosenLanguage(language);
  const [first] = await Promise.all([
    loadInitialDraft(drafts, consumeUrl(language), language),
    loadFirstLanguage(),
  ]);
  createRoot(root).render(<EditorPage first={first} />);
}

export const start = (root: Element): Promise<void> => {
  ignoreSecondTaps(window);
  const mounted = mount(root);
  enableOfflineUse(mounted, () => undefined, '..').catch(() => null); // a browser may forbid all storage
  return mounted;
};
