// Puts each lesson into the site as an ordinary page, in learn/. They are written while the rest is built. The dev server has them, too,
// and writes them anew when a file has changed.
import { execFile } from 'node:child_process';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { root } from '../install.mjs';

type Files = Readonly<Record<string, string>>;

const write = (): Promise<Files> =>
  new Promise((resolve, reject) => {
    const program = join(root, 'scripts/articles.mjs');
    execFile(process.execPath, [program], { maxBuffer: Infinity }, (error, text, trouble) => {
      if (error) reject(new Error(trouble.trim() || error.message));
      else resolve(JSON.parse(text) as Files);
    });
  });

const types: Readonly<Record<string, string>> = { svg: 'image/svg+xml', css: 'text/css', html: 'text/html' };
const typeOf = (file: string): string => `${types[file.replace(/^.*\./, '')] ?? 'text/plain'}; charset=utf-8`;

export function articles(): Plugin {
  let written: Promise<Files> | null = null;
  let isBuild = false;
  const files = (): Promise<Files> => (written ??= write());
  const answer = async (file: string, response: ServerResponse): Promise<void> => {
    const text = (await files())[file];
    response.writeHead(text === undefined ? 404 : 200, { 'content-type': typeOf(file) });
    response.end(text ?? 'not found');
  };
  return {
    name: 'hashslot:articles',
    configResolved({ command }) {
      isBuild = command === 'build';
    },
    buildStart() {
      if (isBuild) files().catch(() => null); // generateBundle reports it
    },
    async generateBundle() {
      for (const [fileName, source] of Object.entries(await files()))
        this.emitFile({ type: 'asset', fileName, source });
    },
    configureServer({ middlewares, watcher }) {
      watcher.on('all', () => (written = null));
      middlewares.use((request, response, next) => {
        const path = (request.url ?? '').replace(/[?#].*$/, '').slice(1);
        if (!/^learn\/(?:.*\/)?(?:[\w-]+\.(?:svg|css))?$/.test(path)) return next();
        const failed = (error: unknown): unknown => response.writeHead(500).end(String(error));
        answer(path.endsWith('/') ? `${path}index.html` : path, response).catch(failed);
      });
    },
  };
}
