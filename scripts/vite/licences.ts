// Writes the licences into the folders of what they cover.
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

export function licences(): Plugin {
  return {
    name: 'hashslot:licences',
    apply: 'build',
    generateBundle() {
      for (const fileName of ['LICENSE', 'NOTICE']) {
        this.emitFile({ type: 'asset', fileName, source: readFileSync(fileName) });
      }
    },
  };
}
