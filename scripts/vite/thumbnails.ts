// The module `virtual:thumbnails`: the pictures of the catalogue, which the engine draws during the build.
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';
import type * as Drawer from '../../src/export/thumbnails/index.ts';
import { bundled } from '../run-ts.mjs';

const ID = 'virtual:thumbnails';

export const thumbnails = (): Plugin => ({
  name: 'hashslot:thumbnails',
  resolveId: (id) => (id === ID ? `\0${ID}` : null),
  async load(id) {
    if (id !== `\0${ID}`) return null;
    const file = await bundled('src/export/thumbnails/index.ts');
    const { drawThumbnails } = (await import(pathToFileURL(file).href)) as typeof Drawer;
    return `export const thumbnails = ${JSON.stringify(drawThumbnails())};`;
  },
});
