// The engine as Node's own modules, for tests that run once. Vitest looks up what a module imports at every use, and so simulations
// take more than twice as long. Boundary: only the engine, which imports nothing else. Tests and their data stay with Vitest.
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build, normalizePath } from 'vite';
import type { Plugin } from 'vite';
import { cachedFolder, fingerprint, isSource } from '../cache.mjs';
import { root } from '../install.mjs';
import { topLevelVar } from '../run-ts.mjs';

const source = join(root, 'src/engine');
const isModule = (path: string): boolean => /(?<!\.d)\.ts$/.test(path) && isSource(path);

/** Writes one file for each module of the engine. */
function compile(outDir: string) {
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter(isModule);
  return build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      ssr: true,
      outDir,
      emptyOutDir: true,
      target: 'node20',
      minify: false,
      sourcemap: 'inline',
      rolldownOptions: {
        input: files.map((file) => join(source, file)),
        preserveEntrySignatures: 'strict',
        treeshake: false,
        output: {
          preserveModules: true,
          preserveModulesRoot: source,
          entryFileNames: '[name].mjs',
          topLevelVar,
        },
      },
    },
  });
}

export function nativeEngine(): Plugin {
  let folder: Promise<string> | undefined;
  return {
    name: 'hashslot:native-engine',
    enforce: 'pre',
    async resolveId(wanted, importer) {
      if (!importer || !wanted.startsWith('.')) return null;
      const found = await this.resolve(wanted, importer, { skipSelf: true });
      const inside = relative(source, found?.id ?? '');
      if (inside.startsWith('..') || !isModule(inside)) return null;
      folder ??= cachedFolder('engine', fingerprint(['src/engine', 'scripts/vite']), compile);
      return normalizePath(join(await folder, inside.replace(/\.ts$/, '.mjs'))); // not transformed: it is in node_modules
    },
  };
}
