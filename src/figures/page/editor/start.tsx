// Starts the editor: chooses the theme, the language and the first draft, renders the page, and enables
// offline use.
import { createRoot } from 'react-dom/client';
import { parseQuery } from '../../../runs/urls/query.ts';
import { enableOfflineUse } from '../../../web/offline/register.ts';
import { ignoreSecondTaps } from '../../../web/ui/browser/doubleTap.ts';
import { useStore } from '../../../web/store/index.ts';
import { chosenLanguage, setChosenLanguage } from '../../../web/store/page/language.ts';
import { loadFirstLanguage } from '../../../web/ui/loading/languageLoading.ts';
import { loadInitialDraft, consumeUrl } from './initialDraft.ts';
import { EditorPage } from './EditorPage.tsx';
import { drafts } from './editorContext.ts';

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
