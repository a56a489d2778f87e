// Gives the playground and the editor the metadata of the written pages, and links that work without scripts.
import type { Plugin } from 'vite';
import { languageCodes } from '../../src/runs/languages.ts';
import type { Language } from '../../src/runs/languages.ts';
import { MANUAL_LINK, WHOLE_SITE } from '../../src/runs/urls/siteFiles.ts';
import { sectionsIn } from '../../src/runs/urls/sitePaths.ts';
import type { Section } from '../../src/runs/urls/sitePaths.ts';
import { metadataTags } from '../../src/site/template/metadata.ts';
import { siteTexts } from '../../src/site/template/texts.ts';
import { siteAddress } from '../articles.mjs';

const linksIn = (language: Language): string[] =>
  Object.entries(sectionsIn(language)).map(
    ([name, path]) =>
      `<p lang="${language}"><a href="./${path}"${name === 'manual' ? ` ${MANUAL_LINK}` : ''}>${siteTexts[language].sections[name as Section]}</a></p>`,
  );

/** A copy from `hashslot site` leaves these lines out. */
const marked = (tags: readonly string[]): string =>
  tags.map((tag) => `\n    ${tag.replace(' ', ` ${WHOLE_SITE} `)}`).join('');

/** `here` is the page's folder in the site. */
export function withMetadata(html: string, here: string, address: string | null): string {
  const [, title = ''] = /<title>(.*)<\/title>/.exec(html) ?? [];
  const [, description = ''] = /name="description"\s+content="(.*)"/.exec(html) ?? [];
  const translation = () => undefined; // one file serves all languages
  const topic = here === '' ? 'failover' : 'slots';
  const tags = metadataTags(
    { language: 'en', type: 'website', title, description, here, translation, topic },
    address,
  );
  const links = here === '' ? languageCodes.flatMap(linksIn) : [];
  return html
    .replace(/\s*<\/head>/, () => `${marked(tags)}\n  </head>`)
    .replace('</noscript>', () => `${marked(links)}\n    </noscript>`);
}

export const metadata = (): Plugin => ({
  name: 'hashslot:metadata',
  apply: 'build',
  transformIndexHtml: (html, { path }) =>
    path.endsWith('/index.html')
      ? withMetadata(html, path.slice(1, -'index.html'.length), siteAddress(process.env['SITE']))
      : html,
});
