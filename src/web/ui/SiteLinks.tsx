// Links to the written pages, as items of a list. Some copies of the site have none, or no manual, and the service worker saves
// neither manual nor articles.
import { EDITOR_META, MANUAL_META } from '../../runs/share/siteFiles';
import { sectionsIn } from '../../runs/share/sitePaths';
import { metaContent } from '../offline/register';
import { useOffline } from '../store/offline';
import { useIsOnline } from './online';
import { closePopover } from './popover';
import { useWords } from './words';

function useIsReachable(): boolean {
  const isOnline = useIsOnline();
  const isSaved = useOffline(({ status }) => status === 'ready');
  return isOnline || !isSaved;
}

export const useHasArticles = (): boolean => useIsReachable() && metaContent(EDITOR_META) !== undefined;

/** With `isBrief`, only manual and search: the catalogue has the others. */
export function SiteLinks({ isBrief = false }: { readonly isBrief?: boolean }) {
  const { labels, language } = useWords();
  const isReachable = useIsReachable();
  const manual = metaContent(MANUAL_META);
  const { articles, figures, glossary, learn } = sectionsIn(language);
  const isWhole = metaContent(EDITOR_META) !== undefined;
  const links = [
    [labels.page.articles, isWhole && isReachable && articles],
    [labels.page.gallery, isWhole && figures],
    [labels.page.glossary, isWhole && glossary],
    [labels.page.manual, isReachable && manual],
    [labels.page.search, isWhole && `${learn}#search`],
  ] as const;
  return links.slice(isBrief ? -2 : 0).map(
    ([label, address]) =>
      address && (
        <li key={label}>
          <a href={address} target="_blank" onClick={(event) => closePopover(event.currentTarget)}>
            {label} <span aria-hidden="true">↗</span>
          </a>
        </li>
      ),
  );
}
