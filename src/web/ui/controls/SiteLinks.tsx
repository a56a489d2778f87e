// Links to the site's written pages: articles, gallery, glossary, manual and search. A link is omitted if
// this copy of the site lacks the page. The manual and the articles are also omitted offline, since the
// service worker does not cache them.
import { ArrowUpRight } from 'lucide-react';
import { EDITOR_META, MANUAL_META } from '../../../runs/urls/siteFiles.ts';
import { sectionsIn } from '../../../runs/urls/sitePaths.ts';
import { metaContent } from '../../offline/register.ts';
import { useOffline } from '../../store/page/offline.ts';
import { useIsOnline } from '../browser/online.ts';
import { MenuLink } from '../menu/Menu.tsx';
import { useWords } from '../words.tsx';

function useIsReachable(): boolean {
  const isOnline = useIsOnline();
  const isPublished = useOffline(({ status }) => status !== null); // a local server answers without a network
  return isOnline || !isPublished;
}

export const useHasArticles = (): boolean => useIsReachable() && metaContent(EDITOR_META) !== undefined;

/** Returns the label and address of each link. A page that cannot be reached has no address. */
function useSiteLinks() {
  const { labels, language } = useWords();
  const isReachable = useIsReachable();
  const manual = metaContent(MANUAL_META);
  const { articles, figures, glossary, learn } = sectionsIn(language);
  const isFullSite = metaContent(EDITOR_META) !== undefined;
  return [
    [labels.page.articles, isFullSite && isReachable && articles],
    [labels.page.gallery, isFullSite && figures],
    [labels.page.glossary, isFullSite && glossary],
    [labels.page.manual, isReachable && manual],
    [labels.page.search, isFullSite && `${learn}#search`],
  ] as const;
}

/** Renders all links to the written pages as list items. */
export function SiteLinks() {
  return useSiteLinks().map(
    ([label, address]) =>
      address && (
        <li key={label}>
          <a href={address} target="_blank">
            {label} <ArrowUpRight />
          </a>
        </li>
      ),
  );
}

/** Renders the links to the manual and the search as menu entries. The catalogue has the other links. */
export function SiteMenuLinks() {
  return useSiteLinks()
    .slice(-2)
    .map(
      ([label, address]) =>
        address && (
          <MenuLink key={label} href={address} target="_blank">
            <span>
              {label} <ArrowUpRight />
            </span>
          </MenuLink>
        ),
    );
}
