// Gives the dev server the articles, the gallery and the manual. They are written anew when a source has changed.
import sirv from 'sirv';
import type { Plugin } from 'vite';
import { MANUAL_META } from '../../src/runs/urls/siteFiles.ts';
import { sectionOf, writtenFolder } from '../articles.mjs';

export const articles = (): Plugin => ({
  name: 'hashslot:articles',
  apply: 'serve',
  transformIndexHtml: () => [{ tag: 'meta', attrs: { name: MANUAL_META, content: './docs/' } }],
  configureServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      const section = sectionOf(request.url?.slice(1) ?? '');
      if (!section) return next();
      const send = (folder: string): void => sirv(folder, { dev: true })(request, response, next);
      writtenFolder(section).then(send, next);
    });
  },
});
