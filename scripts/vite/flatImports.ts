// Makes a lazy script name all the scripts that it needs, so that a browser requests them together. Otherwise
// it learns of each level of imports only when the level above has arrived.
// Boundary: not modulepreload, since WebKit remembers a preload that failed, even after a reload.
import { posix } from 'node:path';
import type { Plugin } from 'vite';

export function flatImports(): Plugin {
  return {
    name: 'hashslot:flat-imports',
    apply: 'build',
    renderChunk(code, { fileName, imports, isDynamicEntry }, _options, { chunks }) {
      if (!isDynamicEntry) return null;
      const needed = new Set(imports);
      for (const name of needed) for (const next of chunks[name]?.imports ?? []) needed.add(next);
      const indirect = [...needed].filter((name) => name !== fileName && !imports.includes(name));
      // They come last, so the order in which the scripts run stays the same.
      const lines = indirect.map((name) => `import './${posix.relative(posix.dirname(fileName), name)}';`);
      return { code: [code, ...lines].join('\n'), map: null };
    },
  };
}
