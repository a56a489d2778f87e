// Renders a page's metadata for search engines and link previews: Open Graph, canonical and hreflang tags.
// Pure.
// Boundary: absolute URLs exist only if the build knows the site's URL.
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { languageCodes, languages } from '../../runs/languages.ts';
import type { Language } from '../../runs/languages.ts';
import { pathTo } from '../../runs/urls/sitePaths.ts';
import type { TopicName } from '../../runs/scenarios/topics.ts';

export interface PageMetadata {
  readonly language: Language;
  readonly title: string;
  readonly description: string;
  /** The page's path from the root of the site. */
  readonly here: string;
  readonly type: 'website' | 'article';
  /** Returns the path of the same page in a language, if there is one. */
  readonly translation: (language: Language) => string | undefined;
  /** The page's topic in the catalogue, which chooses its preview image. */
  readonly topic?: TopicName | undefined;
}

/** The gallery figure that is the link preview of each topic. */
export const previewFigureByTopic: Readonly<Record<TopicName, string>> = {
  failover: 'failover',
  cache: 'cold-cache',
  app: 'sentinel',
  loss: 'lost-write',
  slots: 'hash-slots',
  load: 'hot-key',
  growth: 'resharding',
  partition: 'split-brain',
  persistence: 'lost-write',
  replication: 'replication',
  sentinel: 'sentinel',
  operations: 'failover',
};

/**
 * Returns the path of a figure's preview image. Link previews cannot be SVG, so these are PNG files in
 * public/.
 */
export const previewPath = (figure: string): string =>
  figure === 'failover' ? 'failover.png' : `previews/${figure}.png`;

const meta = (property: string, content: string): string =>
  `<meta property="${property}" content="${escapeHtml(content)}" />`;

const withoutIndex = (path: string): string => path.replace(/\/index\.html$/, '/');

function alternateLinks({ here, translation }: PageMetadata, siteUrl: string | null): string[] {
  const links = languageCodes.flatMap((language) => {
    const path = translation(language);
    if (path === undefined) return [];
    const href = (siteUrl ?? (pathTo(here, '') || './')) + withoutIndex(path);
    return `<link rel="alternate" hreflang="${language}" href="${escapeHtml(href)}" />`;
  });
  return links.length > 1 ? links : [];
}

export function metadataTags(page: PageMetadata, siteUrl: string | null): string[] {
  const here = withoutIndex(page.here);
  const absolute =
    siteUrl === null
      ? []
      : [
          `<link rel="canonical" href="${escapeHtml(siteUrl + here)}" />`,
          meta('og:url', siteUrl + here),
          meta('og:image', siteUrl + previewPath(previewFigureByTopic[page.topic ?? 'failover'])),
          '<meta name="twitter:card" content="summary_large_image" />',
        ];
  return [
    meta('og:type', page.type),
    meta('og:site_name', 'Hashslot'),
    meta('og:title', page.title),
    meta('og:description', page.description),
    meta('og:locale', languages[page.language].locale),
    ...absolute,
    ...alternateLinks(page, siteUrl),
  ];
}
