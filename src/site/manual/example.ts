// Generates the articles under example/ from their Markdown in public/example, with the same plugin that any
// author uses.
// Boundary: reads and writes no files. scripts/write.mjs does that.
import { slug } from 'github-slugger';
import MarkdownIt from 'markdown-it';
import { markdownItHashslot } from '../../figures/codeBlock/markdownIt.ts';
import { languageCodes } from '../../runs/languages.ts';
import type { Language } from '../../runs/languages.ts';
import { headTagsFor, pathTo } from '../template/pageTemplate.ts';
import type { SiteConfig } from '../template/pageTemplate.ts';
import { allPaths } from '../template/pathFilter.ts';
import { sharedStyles } from '../template/sharedStyles.ts';
import { STATIC_PAGE_CSP, siteHeadTags, siteHeader } from '../template/header.ts';
import style from './example.css?raw';
import { SITE_PLACEHOLDER, tokenText } from './markdown.ts';
import { ARTICLE_FILE } from './paths.ts';
import { manualTexts } from './texts.ts';

export interface ExampleArticle {
  readonly name: 'lost-write' | 'cluster';
  /** Returns the article's folder in the site, with a trailing slash. */
  readonly folder: (language: Language) => string;
  /** Returns the path of the article's Markdown in the repository. */
  readonly source: (language: Language) => string;
}

function defineArticle(name: ExampleArticle['name'], subfolder: string): ExampleArticle {
  const folder = (language: Language) => `example/${language === 'en' ? '' : `${language}/`}${subfolder}`;
  return { name, folder, source: (language) => `public/${folder(language)}${ARTICLE_FILE}` };
}

/** The articles, in reading order. */
export const exampleArticles = [
  defineArticle('cluster', 'cluster/'),
  defineArticle('lost-write', ''),
] as const;

/** One parser serves all languages, so that they share the runs of their figures. */
const md = new MarkdownIt().use(markdownItHashslot, { src: SITE_PLACEHOLDER });

function examplePage(
  article: ExampleArticle,
  language: Language,
  markdown: string,
  site: SiteConfig,
): string {
  const here = article.folder(language);
  const root = pathTo(here, '');
  const env = { path: article.source(language), localeIndex: language };
  const tokens = md.parse(markdown, env);
  const [title = '', description = ''] = tokens.filter(({ type }) => type === 'inline').map(tokenText);
  for (const [index, token] of tokens.entries())
    if (token.type === 'heading_open' && token.tag === 'h2')
      token.attrSet('id', slug(tokenText(tokens[index + 1])));
  const topic = article.name === 'cluster' ? 'load' : 'loss';
  const { articleSource: source, playground } = manualTexts[language];
  // In the repository, an article links to another's Markdown. On the site, it links to that folder.
  const body = md.renderer
    .render(tokens, md.options, env)
    .replaceAll(` src="${SITE_PLACEHOLDER}`, ` src="${root}`)
    .replaceAll(`/${ARTICLE_FILE}">`, '/">');
  return `<!doctype html>
<html lang="${language}">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="Content-Security-Policy" content="${STATIC_PAGE_CSP}" />
    ${headTagsFor({ language, title, description, here, type: 'article', translation: article.folder, topic }, site).join('\n    ')}
    ${siteHeadTags(here)}
    <link rel="stylesheet" href="${root}example/example.css" />
    <script src="${root}hashslot.js"></script>
  </head>
  <body>
    ${siteHeader({ here, language, section: 'articles', translation: article.folder })}
    <main>
${body}
    </main>
    <footer><a href="${root}">${playground}</a> <a href="${ARTICLE_FILE}">${source}</a></footer>
  </body>
</html>
`;
}

/**
 * Returns the articles' files, as a map from their path in the site to their content. `read` takes a path in
 * the repository.
 */
export function writeExample(
  read: (path: string) => string | null,
  site: SiteConfig,
  isWanted = allPaths,
): ReadonlyMap<string, string> {
  const files = new Map([['example/example.css', sharedStyles + style]]);
  for (const article of exampleArticles)
    for (const language of languageCodes) {
      const path = `${article.folder(language)}index.html`;
      if (isWanted(path))
        files.set(path, examplePage(article, language, read(article.source(language)) ?? '', site));
    }
  return files;
}
