// The module `virtual:thumbnails`: the pictures of the catalogue, which the engine draws during the build.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { THUMBNAILS_MODULE, writtenFolder } from '../articles.mjs';

export const thumbnails = (): Plugin => ({
  name: 'hashslot:thumbnails',
  resolveId: { filter: { id: /^virtual:thumbnails$/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /.virtual:thumbnails$/ },
    handler: async () => readFileSync(join(await writtenFolder('thumbnails'), THUMBNAILS_MODULE), 'utf8'),
  },
});
