// Sorts the built files into the groups that the service worker saves: scripts by the graph of their imports, and
// written pages by their translations. A file that is in no other group is in `common`.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath } from 'vite';
import type { Plugin, Rolldown } from 'vite';
import { isLanguage, languageCodes } from '../../src/runs/languages.ts';
import type { Language } from '../../src/runs/languages.ts';
import type { FileGroup } from '../../src/runs/urls/siteFiles.ts';
import { cache } from '../cache.mjs';

export type Chunk = Pick<
  Rolldown.OutputChunk,
  'fileName' | 'isEntry' | 'facadeModuleId' | 'moduleIds' | 'imports' | 'dynamicImports'
>;

/** The groups of the files that are not in `common`, by path. */
export type GroupsByPath = Readonly<Record<string, readonly FileGroup[]>>;

/** The modules that a page imports dynamically to use a group. English is common, since a page falls back to it. */
const entryModules = new Map<FileGroup, readonly string[]>([
  ['mainThreadEngine', ['/src/worker/page/mainThreadEngine.ts']],
  ...languageCodes
    .filter((code) => code !== 'en')
    .map(
      (code) =>
        [
          code,
          ['i18n', 'lessons', 'audit/texts'].map((folder) => `/src/${folder}/${code}/index.ts`),
        ] as const,
    ),
]);

function chunkOf(module: string, chunks: readonly Chunk[]): string {
  const isModule = (id: string | null): boolean => normalizePath(id ?? '').endsWith(module);
  const chunk =
    chunks.find(({ facadeModuleId }) => isModule(facadeModuleId)) ??
    chunks.find(({ moduleIds }) => moduleIds.some(isModule));
  if (!chunk) throw new Error(`no chunk has ${module}`);
  return chunk.fileName;
}

/**
 * Returns the groups of the chunks that a page can reach only by importing a group's entry modules. A file of
 * the worker stays in `common`, even if the main thread's engine has the very same one.
 */
export function groupChunks(chunks: readonly Chunk[], workerFiles: ReadonlySet<string>): GroupsByPath {
  const byName = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
  const entries = new Map(
    [...entryModules].map(([group, modules]) => [group, modules.map((module) => chunkOf(module, chunks))]),
  );
  const groupEntries = new Set([...entries.values()].flat());
  const reachableFrom = (starts: readonly string[]): ReadonlySet<string> => {
    const found = new Set(starts);
    for (const name of found) {
      const { imports = [], dynamicImports = [] } = byName.get(name) ?? {};
      for (const next of [...imports, ...dynamicImports.filter((lazy) => !groupEntries.has(lazy))])
        found.add(next);
    }
    return found;
  };
  const common = reachableFrom(chunks.filter(({ isEntry }) => isEntry).map(({ fileName }) => fileName));
  const groups: Record<string, FileGroup[]> = {};
  for (const [group, starts] of entries)
    for (const name of reachableFrom(starts))
      if (!common.has(name) && !workerFiles.has(name)) (groups[name] ??= []).push(group);
  return groups;
}

const LANGUAGE_IN_PATH = new RegExp(`[/-](${languageCodes.join('|')})(?=[/.])`);

/**
 * Returns the language of each written file that has a translation, such as the pages of learn/ and
 * learn/ko/. The writers put the language into the path, and may leave out English.
 */
export function groupTranslations(paths: readonly string[]): GroupsByPath {
  const neutral = (path: string): string => path.replace(LANGUAGE_IN_PATH, '');
  const languageOf = (path: string): Language =>
    LANGUAGE_IN_PATH.exec(path)?.slice(1).find(isLanguage) ?? 'en';
  const translated = new Set(paths.filter((path) => languageOf(path) !== 'en').map(neutral));
  return Object.fromEntries(
    paths.filter((path) => translated.has(neutral(path))).map((path) => [path, [languageOf(path)]]),
  );
}

const CHUNK_GROUPS_FILE = join(cache, 'chunkGroups.json');
const workerFiles = new Set<string>();

/** The plugin for the worker's build, which is part of the site's and ends before it. */
export const listWorkerFiles = (): Plugin => ({
  name: 'hashslot:list-worker-files',
  generateBundle: (_, bundle) => Object.keys(bundle).forEach((name) => workerFiles.add(name)),
});

/** Writes down the groups of the site's chunks, for the later build of the service worker. */
export const writeChunkGroups = (): Plugin => ({
  name: 'hashslot:write-chunk-groups',
  writeBundle(_, bundle) {
    const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
    mkdirSync(cache, { recursive: true });
    writeFileSync(CHUNK_GROUPS_FILE, JSON.stringify(groupChunks(chunks, workerFiles)));
  },
});

export const readChunkGroups = (): GroupsByPath =>
  JSON.parse(readFileSync(CHUNK_GROUPS_FILE, 'utf8')) as GroupsByPath;
