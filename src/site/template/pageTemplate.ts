// The HTML template of the lessons' static pages, and the <head> tags that all static pages share.
// Boundary: URLs are relative, since the site may be hosted under any path. Search engines and link previews
// need absolute ones, which exist only if the site's URL is known.
import type { Language } from '../../i18n/index.ts';
import { pathTo } from '../../runs/urls/sitePaths.ts';
import { topics } from '../../runs/scenarios/topics.ts';
import { siteHeadTags, siteHeader } from './header.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { metadataTags, type PageMetadata } from './metadata.ts';
import { siteTexts } from './texts.ts';

export interface SiteConfig {
  /** The URL of the built site with a trailing slash, or null if the build does not know it. */
  readonly address: string | null;
  /** The HTML of the favicon's <link>. */
  readonly icon: string;
}

export interface LessonPageContent {
  readonly language: Language;
  /** The lesson's name, or null for the index page. */
  readonly name: string | null;
  readonly title: string;
  readonly description: string;
  readonly main: string;
}

/**
 * Returns the folder of a lesson's page, or of the index page for null. It is relative to the site's root,
 * with a trailing slash.
 */
export const lessonFolder = (language: Language, name: string | null): string =>
  `learn/${language === 'en' ? '' : `${language}/`}${name === null ? '' : `${name}/`}`;

export { pathTo };

/**
 * Returns a page's <head> tags: viewport, title, description, metadata and icon. "Redis" is added to a title
 * that lacks it.
 */
export function headTagsFor(page: PageMetadata, { address, icon }: SiteConfig): string[] {
  const title = page.title.includes('Redis')
    ? page.title
    : `${page.title} · ${siteTexts[page.language].product}`;
  return [
    '<meta name="viewport" content="width=device-width, initial-scale=1" />',
    '<meta name="color-scheme" content="light dark" />',
    `<title>${escapeHtml(title)} · Hashslot</title>`,
    `<meta name="description" content="${escapeHtml(page.description)}" />`,
    ...metadataTags({ ...page, title }, address),
    icon,
  ];
}

function headHtml(page: LessonPageContent, site: SiteConfig): string {
  const { language, name } = page;
  const here = lessonFolder(language, name);
  const translation = (other: Language): string => lessonFolder(other, name);
  const topic = topics.find(({ lessons }) => name !== null && lessons.includes(name))?.name;
  return [
    '<meta charset="utf-8" />',
    ...headTagsFor({ ...page, here, translation, topic, type: name === null ? 'website' : 'article' }, site),
    siteHeadTags(here),
    `<link rel="stylesheet" href="${pathTo(here, 'learn/learn.css')}" />`,
    ...(name === null ? [] : [`<script async src="${pathTo(here, 'hashslot.js')}"></script>`]),
  ].join('\n    ');
}

/** Returns the whole HTML document around the main content of a lesson or of the index page. */
export function renderLessonDocument(page: LessonPageContent, site: SiteConfig): string {
  const { language, name, main } = page;
  const here = lessonFolder(language, name);
  const translation = (other: Language): string => lessonFolder(other, name);
  return `<!doctype html>
<html lang="${language}">
  <head>
    ${headHtml(page, site)}
  </head>
  <body>
    ${siteHeader({ here, language, section: 'learn', translation })}
    <main${name === null ? ' class="wide"' : ''}>
${main}
    </main>
  </body>
</html>
`;
}
