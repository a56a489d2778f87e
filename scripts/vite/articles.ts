// Gives the dev server the articles in learn/. They are written anew when a source has changed.
import sirv from 'sirv';
import type { Plugin } from 'vite';
import { articlesFolder } from '../articles.mjs';

export const articles = (): Plugin => ({
  name: 'hashslot:articles',
  configureServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      if (!request.url?.startsWith('/learn/')) return next();
      const send = (folder: string): void => sirv(folder, { dev: true })(request, response, next);
      articlesFolder().then(send, next);
    });
  },
});
