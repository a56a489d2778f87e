// Writes LICENSE and NOTICE into the site. Vite lists the libraries that it has bundled; our own NOTICE comes before them.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { root } from '../install.mjs';

export function licences(): Plugin {
  return {
    name: 'hashslot:licences',
    apply: 'build',
    config: () => ({ build: { license: { fileName: 'NOTICE' } } }),
    writeBundle({ dir = '' }) {
      const notices = [root, dir].map((folder) => readFileSync(join(folder, 'NOTICE'), 'utf8'));
      writeFileSync(join(dir, 'NOTICE'), notices.join('\n'));
      writeFileSync(join(dir, 'LICENSE'), readFileSync(join(root, 'LICENSE')));
    },
  };
}
