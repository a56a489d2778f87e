// A report as one page without scripts that prints well on any paper. Its colours follow the reader's system.
// Boundary: every text from outside goes through `escapeHtml`; a picture is an image, in which nothing runs or is loaded.
import { escapeHtml } from '../../runs/escapeHtml.ts';
import type { Block, Document, Mark } from './document.ts';
import style from './report.css?raw';

const marked = ({ text, tone }: Mark): string => `<strong class="${tone}">${escapeHtml(text)}</strong>`;
const content = (cell: string | Mark): string => (typeof cell === 'string' ? escapeHtml(cell) : marked(cell));

const row = ([first = '', ...others]: readonly (string | Mark)[]): string =>
  `<tr><th scope="row">${content(first)}</th>${others.map((cell) => `<td>${content(cell)}</td>`).join('')}</tr>`;

function written(block: Block): string {
  switch (block.kind) {
    case 'heading': {
      const { level, text, mark } = block;
      return `<h${level}>${mark ? `${marked(mark)}: ` : ''}${escapeHtml(text)}</h${level}>`;
    }
    case 'text':
      return `<p>${block.label === '' ? '' : `<b>${escapeHtml(block.label)}:</b> `}${escapeHtml(block.text)}</p>`;
    case 'code':
      return `<pre><code>${escapeHtml(block.text)}</code></pre>`;
    case 'table':
      return [
        '<table>',
        `<thead><tr>${block.head.map((name) => `<th scope="col">${escapeHtml(name)}</th>`).join('')}</tr></thead>`,
        `<tbody>\n${block.rows.map(row).join('\n')}\n</tbody>`,
        '</table>',
      ].join('\n');
  }
}

/**
 * Matches scripts, event handlers, and anything that an SVG would load. Addresses within the picture begin
 * with #.
 */
const unsafe =
  /<(?:script|foreignObject|iframe|!DOCTYPE|!ENTITY|\?xml-stylesheet)|[\s"'/]on[a-z]+\s*=|(?:href|src)\s*=\s*(?!["']?#)|url\(\s*(?!["']?#)|@import|:\/\//i;
const namespaces = /\sxmlns(?::\w+)?="http:\/\/www\.w3\.org\/[\w/]+"/g;

export const isSafe = (svg: string): boolean =>
  /^\s*<svg[\s>]/.test(svg) && !unsafe.test(svg.replaceAll(namespaces, ' '));

function figure({ svg, description }: NonNullable<Document['picture']>): string {
  const whole = svg.replaceAll(/\p{Surrogate}/gu, '\ufffd'); // half a character has no bytes
  return `<figure><img src="data:image/svg+xml,${encodeURIComponent(whole)}" alt="${escapeHtml(description)}"></figure>`;
}

const policy = ["default-src 'none'", 'img-src data:', "style-src 'unsafe-inline'"];

export const htmlOf = ({ language, title, date, picture, blocks }: Document): string => `<!doctype html>
<html lang="${escapeHtml(language)}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<title>${escapeHtml(title)}</title>
<style>
${style}</style>
</head>
<body>
<main>
<h1>${escapeHtml(title)}</h1>
<p>${escapeHtml(date)}</p>
${[...(picture && isSafe(picture.svg) ? [figure(picture)] : []), ...blocks.map(written)].join('\n')}
</main>
</body>
</html>
`;
