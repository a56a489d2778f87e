// The engine as Node's own modules, for tests that run once. Vitest looks up what a module imports at every use, and so simulations
// take more than twice as long. Boundary: only the engine, which imports nothing else. Tests and their data stay with Vitest.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build, normalizePath } from 'vite';
import type { Plugin } from 'vite';
import { root } from '../install.mjs';
import { topLevelVar } from '../package.mjs';
import { cached, fingerprint, removeStale } from '../run-ts.mjs';

const source = join(root, 'src/engine');
const isModule = (path: string): boolean =>
  path.endsWith('.ts') && !/\.(?:test|d)\.ts$|\btestdata\b/.test(path);

/** One file for each module of the engine, in a folder for the present state of the sources. */
async function compiled(): Promise<string> {
  const folder = join(cached, `engine-${fingerprint()}`);
  if (existsSync(folder)) return folder;
  mkdirSync(cached, { recursive: true });
  const draft = mkdtempSync(`${folder}.`);
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter(isModule);
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      ssr: true,
      outDir: draft,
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
  removeStale('engine');
  try {
    renameSync(draft, folder);
  } catch {
    rmSync(draft, { recursive: true, force: true }); // another process has compiled the same meanwhile
  }
  return folder;
}

export function nativeEngine(): Plugin {
  const folder = compiled();
  return {
    name: 'hashslot:native-engine',
    enforce: 'pre',
    async resolveId(wanted, importer) {
      if (!importer || !wanted.startsWith('.')) return null;
      const found = await this.resolve(wanted, importer, { skipSelf: true });
      const inside = relative(source, found?.id ?? '');
      if (inside.startsWith('..') || !isModule(inside)) return null;
      return normalizePath(join(await folder, inside.replace(/\.ts$/, '.mjs'))); // not transformed: it is in node_modules
    },
  };
}
