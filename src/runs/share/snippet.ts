// The HTML that puts the scene into another page: as a frame, which works everywhere, or as the element that speaks with its page.
// Boundary: makes text; the panel copies it. HTML, Markdown and MDX all take its attributes, so there is no style among them.
import { escapeHtml } from './escapeHtml';
import { printQuery } from './query';
import type { Query } from './query';

export interface SnippetOptions {
  /** The address of the page in the browser. The embed is beside it. */
  readonly page: string;
  readonly query: Partial<Omit<Query, 'problems'>>;
  /** A run as codec.ts writes it, in place of a scenario. */
  readonly link?: string | null;
  /** For screen readers. */
  readonly title: string;
  /** The file with the picture of the scene, and its description. */
  readonly picture?: { readonly file: string; readonly alt: string };
}

const HEIGHT = 640;

export function frameAddress({ page, query, link = null }: SnippetOptions): string {
  const address = new URL('embed.html', page);
  address.search = printQuery(query);
  return link === null ? address.href : `${address.href}#${link}`;
}

export const frameCode = (options: SnippetOptions): string =>
  `<iframe ${written({
    src: frameAddress(options),
    title: options.title,
    width: '100%',
    height: String(HEIGHT),
    frameborder: '0',
    loading: 'lazy',
    allow: 'fullscreen',
  })}></iframe>`;

export function playerCode({ page, query, link = null, title, picture }: SnippetOptions): string {
  const values = Object.fromEntries(new URLSearchParams(printQuery(query)));
  const attributes = written({ ...values, ...(link !== null && { run: link }), title });
  // MDX wants the slash at the end. VitePress takes a bare file name for a package.
  const inside = picture ? `\n  <img ${written({ src: `./${picture.file}`, alt: picture.alt })} />\n` : '';
  // When a reader follows a link within a React site, React runs only the async scripts of the new page.
  return [
    `<script async ${written({ src: new URL('hashslot.js', page).href })}></script>`,
    `<hashslot-player ${attributes}>${inside}</hashslot-player>`,
  ].join('\n');
}

const written = (attributes: Readonly<Record<string, string>>): string =>
  Object.entries(attributes)
    .map(([name, value]) => `${name}="${escapeHtml(value)}"`)
    .join(' ');
