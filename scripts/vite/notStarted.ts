// What a page says when its script cannot start: from a disk or in a sandboxed frame, a browser loads no modules. The self-contained
// pages can, so they do without it. Source of the style: public/start.css.
import type { Plugin } from 'vite';

const texts: Readonly<Record<string, string>> = {
  'index.html':
    'This page could not start. From a disk or in a sandboxed frame, open <a href="./single/index.html">single/index.html</a>, which works alone.',
  'embed.html':
    'This figure could not start. In a sandboxed frame it needs <code>allow-same-origin</code>, or the file <a href="./single/embed.html">single/embed.html</a>, which works alone, also from a disk.',
};

export function notStarted(): Plugin {
  return {
    name: 'hashslot:not-started',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(html, { filename }) {
        const text = Object.entries(texts).find(([page]) => filename.endsWith(page))?.[1] ?? '';
        return html
          .replace('<title>', '<link rel="stylesheet" href="./start.css" />\n    <title>')
          .replace(/(<div id="root"><\/div>)/, `$1\n    <p class="not-started">${text}</p>`);
      },
    },
  };
}
