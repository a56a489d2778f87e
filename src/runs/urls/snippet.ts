// The HTML that puts the scene into another page: as an iframe, or as the element that speaks with its page; else Markdown.
// Boundary: makes text; the panel copies it. HTML, Markdown and MDX all take its attributes.
import { escapeHtml } from '../escapeHtml.ts';
import { printQuery } from './query.ts';
import type { Query } from './query.ts';

export interface SnippetOptions {
  /** The address of the page in the browser. The embed is beside it. */
  readonly page: string;
  readonly query: Partial<Omit<Query, 'problems'>> | URLSearchParams;
  /** The run as the hash of a link (runs/share/codec.ts), to embed in place of a scenario. */
  readonly link?: string | null;
  /** The lines of a transcript, in place of `link` and a scenario. Only the element takes them. */
  readonly transcript?: readonly string[];
  /** The title, for screen readers. */
  readonly title: string;
  readonly picture?: Picture;
}

/** The name of the file with the picture of the scene, and its description. */
interface Picture {
  readonly file: string;
  readonly alt: string;
  /** The height in px. A bare figure is as high as its picture. */
  readonly height?: number;
}

const HEIGHT = 640;

const searchOf = (query: SnippetOptions['query']): string =>
  query instanceof URLSearchParams ? query.toString() : printQuery(query);

export function iframeAddress({ page, query, link = null }: SnippetOptions): string {
  const address = new URL('embed.htm', page); // `docusaurus serve` drops the query of an address with .html;
  address.search = searchOf(query);
  return link === null ? address.href : `${address.href}#${link}`;
}

export const iframeCode = (options: SnippetOptions): string =>
  `<iframe ${written({
    src: iframeAddress(options),
    title: options.title,
    width: '100%',
    height: String(HEIGHT),
    // A site's CSS may override `height`. React refuses a text as `style` in MDX, but passes on one in capitals.
    STYLE: `height: ${HEIGHT}px`,
    frameborder: '0',
    loading: 'lazy',
    allow: 'fullscreen',
  })}></iframe>`;

export function playerCode(options: SnippetOptions): string {
  const { page, query, link = null, transcript, title, picture } = options;
  const values = Object.fromEntries(new URLSearchParams(searchOf(query)));
  const run = transcript ? { transcript: transcript.join('\n') } : { run: link };
  const attributes = written({ ...values, title, ...run });
  // MDX wants the slash at the end. VitePress takes a bare file name for a package. The width fits a page without styles.
  const image =
    picture &&
    written({
      src: pathOf(picture.file),
      alt: picture.alt,
      width: '100%',
      height: picture.height?.toString(),
    });
  const inside = image ? `\n  <img ${image} />\n` : '';
  // When a reader follows a link within a React site, React runs only the async scripts of the new page.
  return [
    `<script async ${written({ src: new URL('hashslot.js', page).href })}></script>`,
    `<hashslot-player ${attributes}>${inside}</hashslot-player>`,
  ].join('\n');
}

/** Returns the URL that opens the run in the whole page. */
export function pageAddress({
  page,
  query,
  link = null,
}: Pick<SnippetOptions, 'page' | 'query' | 'link'>): string {
  const address = new URL(page);
  address.search = searchOf(query);
  address.hash = link ?? '';
  return address.href;
}

const inMarkdown = (address: string): string => address.replaceAll('(', '%28').replaceAll(')', '%29');

/** Returns Markdown for a picture that links to the run, for hosts that allow no iframe. */
export function markdownCode({ file, alt }: Picture, address: string | null): string {
  const image = `![${alt.replaceAll(/[\\[\]<>*_`&{}]/g, '\\$&')}](${inMarkdown(pathOf(file))})`;
  return address === null ? image : `[${image}](${inMarkdown(address)})`;
}

/** Whether an address leads to the computer on which it is opened, and so to nothing on a reader's. */
export function isLocal(address: string): boolean {
  const { protocol, hostname } = new URL(address);
  return (
    protocol === 'file:' || /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname)
  );
}

const pathOf = (file: string): string => `./${encodeURIComponent(file)}`;

const written = (attributes: Readonly<Record<string, string | null | undefined>>): string =>
  Object.entries(attributes)
    .flatMap(([name, value]) => (value == null ? [] : `${name}="${escapeHtml(value)}"`))
    .join(' ');
