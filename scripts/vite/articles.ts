// Gives the dev server the articles, the gallery and the manual. They are written anew when a source has changed.
import sirv from 'sirv';
import type { Plugin } from 'vite';
import { MANUAL_META } from '../../src/runs/share/siteFiles.ts';
import { articlesFolder, exampleFolder, galleryFolder, manualFolder, siteFolder } from '../articles.mjs';

const folders = [
  ['/learn/', articlesFolder],
  ['/example/', exampleFolder],
  ['/editor/gallery/', galleryFolder],
  ['/site/', siteFolder],
  ['/glossary/', siteFolder],
  ['/docs/', manualFolder],
] as const;

export const articles = (): Plugin => ({
  name: 'hashslot:articles',
  apply: 'serve',
  transformIndexHtml: () => [{ tag: 'meta', attrs: { name: MANUAL_META, content: './docs/' } }],
  configureServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      const [, written] = folders.find(([path]) => request.url?.startsWith(path)) ?? [];
      if (!written) return next();
      const send = (folder: string): void => sirv(folder, { dev: true })(request, response, next);
      written().then(send, next);
    });
  },
});
