// Writes down which sources each built script contains, for the test of a first visit (e2e/browser/site/download.spec.ts).
import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import type { Plugin } from 'vite';
import { cache } from '../cache.mjs';
import { root } from '../install.mjs';

export const modulesFile = (script: string): string => join(cache, 'modules', `${basename(script)}.json`);

export const listModules = (): Plugin => ({
  name: 'hashslot:list-modules',
  generateBundle(_, bundle) {
    mkdirSync(join(cache, 'modules'), { recursive: true });
    for (const file of Object.values(bundle)) {
      if (file.type !== 'chunk') continue;
      const used = Object.entries(file.modules).filter(
        ([id, { renderedLength }]) => renderedLength > 0 && !id.startsWith('\0'),
      );
      const paths = used.map(([id]) => relative(root, id).replaceAll('\\', '/'));
      writeFileSync(modulesFile(file.fileName), JSON.stringify(paths));
    }
  },
});
