// Builds src/figures/page/editor/index.html as editor/index.html, and gives the files that only the editor needs that folder, too.
// So a copy of the site can leave it out.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath } from 'vite';
import type { Plugin } from 'vite';
import { EDITOR_META, WHOLE_SITE } from '../../src/runs/urls/siteFiles.ts';
import { root } from '../install.mjs';

const SOURCE = 'src/figures/page/editor/index.html';
export const EDITOR_PAGE = normalizePath(join(root, 'editor/index.html'));

const isOwn = (path: string): boolean =>
  /(?:^|\/)(?:editor\/index\.html|src\/figures\/page\/editor\/)/.test(normalizePath(path));

/** The folder of a built file, given its sources. */
export const folderOf = (sources: readonly string[]): string =>
  sources.some((path) => isOwn(normalizePath(path).replace(normalizePath(root), ''))) ? 'editor' : 'assets';

export const editor = (): Plugin => ({
  name: 'hashslot:editor',
  enforce: 'pre',
  resolveId: (id) => (id === EDITOR_PAGE ? id : null),
  load: (id) => (id === EDITOR_PAGE ? readFileSync(join(root, SOURCE), 'utf8') : null),
  transformIndexHtml: (html, { path }) =>
    path === '/index.html'
      ? html.replace(
          '</head>',
          `  <meta name="${EDITOR_META}" content="./editor/" ${WHOLE_SITE} />\n  </head>`,
        )
      : html,
  configureServer({ middlewares }) {
    middlewares.use((request, _, next) => {
      request.url = request.url?.replace(/^\/editor\/(?:index\.html)?(?=\?|$)/, `/${SOURCE}`);
      next();
    });
  },
});
