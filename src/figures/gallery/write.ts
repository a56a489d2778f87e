// Generates the gallery's page in each language, and its still pictures, which the editor shows too. The
// build calls it in Node.
// Boundary: reads and writes no files. scripts/write.mjs does that.
import { createEmbedder } from '../codeBlock/block.ts';
import type { EmbeddedFigure } from '../codeBlock/block.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { languageCodes } from '../../runs/languages.ts';
import type { Language } from '../../runs/languages.ts';
import { describeMistake, isMistake } from '../../runs/transcript/index.ts';
import { toText } from '../../runs/transcript/bytes.ts';
import { headTagsFor, pathTo } from '../../site/template/pageTemplate.ts';
import type { SiteConfig } from '../../site/template/pageTemplate.ts';
import { allPaths } from '../../site/template/pathFilter.ts';
import { sharedStyles } from '../../site/template/sharedStyles.ts';
import { siteHeadTags, siteHeader } from '../../site/template/header.ts';
import { siteTexts } from '../../site/template/texts.ts';
import { GALLERY_PATH, editorPath, galleryFolder, stillPath } from './paths.ts';
import { exampleNames, readExample } from './examples.ts';
import type { GalleryExample } from './examples.ts';
import style from './gallery.css?raw';
import en from './en/README.md?raw';
import ko from './ko/README.md?raw';

const introductions: Readonly<Record<Language, string>> = { en, ko };

/** One embedder serves all languages, so that they share the runs. */
const embed = createEmbedder({});

/** Renders an example's code block as the Markdown plugins do. Throws if it has a mistake. */
export function embedExample(example: GalleryExample, language: Language): EmbeddedFigure {
  const embedded = embed({ ...example, locale: language });
  if (isMistake(embedded))
    throw new Error(`the example ${language}/${example.name}: ${describeMistake(embedded)}`);
  return embedded;
}

/** Decodes the SVG of a rendered figure's still picture from its data URL. */
export const stillSvgOf = ({ image: { src = '' } }: EmbeddedFigure): string =>
  toText(atob(src.slice(src.indexOf(',') + 1))) ?? '';

function galleryItemHtml(
  { name, title, summary }: GalleryExample,
  { image: { alt = '' } }: EmbeddedFigure,
  language: Language,
) {
  const to = (path: string): string => escapeHtml(pathTo(galleryFolder(language), path));
  return `<li>
        <h2><a href="${to(editorPath(name, language))}">${escapeHtml(title)}</a></h2>
        <p class="quiet">${escapeHtml(summary)}</p>
        <img src="${to(stillPath(name, language))}" alt="${escapeHtml(alt)}" loading="lazy" />
      </li>`;
}

function galleryPageHtml(language: Language, items: readonly string[], site: SiteConfig): string {
  const here = galleryFolder(language);
  const root = pathTo(here, '');
  const [title = '', description = ''] = introductions[language].match(/[^#\s].*/g) ?? [];
  const page = { language, title: siteTexts[language].titles.figures, description, here };
  return `<!doctype html>
<html lang="${language}">
  <head>
    <meta charset="utf-8" />
    ${headTagsFor({ ...page, type: 'website', translation: galleryFolder, topic: 'slots' }, site).join('\n    ')}
    ${siteHeadTags(here)}
    <link rel="stylesheet" href="${root}${GALLERY_PATH}gallery.css" />
  </head>
  <body>
    ${siteHeader({ here, language, section: 'figures' })}
    <main>
      <h1>${escapeHtml(title)}</h1>
      <p class="lead">${escapeHtml(description)}</p>
      <ul class="gallery">${items.join('')}</ul>
    </main>
  </body>
</html>
`;
}

/** Returns the gallery's files, as a map from their path in the site to their content. */
export function writeGallery(site: SiteConfig, isWanted = allPaths): ReadonlyMap<string, string> {
  const files = new Map([[`${GALLERY_PATH}gallery.css`, sharedStyles + style]]);
  for (const language of languageCodes) {
    const page = `${galleryFolder(language)}index.html`;
    const names = exampleNames.filter((name) => isWanted(page) || isWanted(stillPath(name, language)));
    const items = names.map((name) => {
      const example = readExample(name, language);
      const embedded = embedExample(example, language);
      files.set(stillPath(name, language), stillSvgOf(embedded));
      return galleryItemHtml(example, embedded, language);
    });
    if (isWanted(page)) files.set(page, galleryPageHtml(language, items, site));
  }
  return files;
}
