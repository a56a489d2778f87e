// What Vite builds for browsers. Without a mode: the site, plain files that work under any sub-path. `player`: hashslot.js, the script
// of <hashslot-player>. `single`: one self-contained page, which also runs from a disk and in a sandboxed frame.
// `offline`: the service worker for the site that is in dist/. `site`, `manual`: the script and the styles of the header, and of the manual.
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import type { Rolldown, UserConfig } from 'vite';
import { viteSingleFile } from 'vite-plugin-singlefile';
import { articles } from './scripts/vite/articles.ts';
import { EDITOR_PAGE, editor, folderOf } from './scripts/vite/editor.ts';
import { coreChunk, engineCore, hostAsEntry } from './scripts/vite/engineCore.ts';
import { listWorkerFiles, writeChunkGroups } from './scripts/vite/fileGroups.ts';
import { PLAYGROUND, firstScreen } from './scripts/vite/firstScreen.ts';
import { flatImports } from './scripts/vite/flatImports.ts';
import { licences } from './scripts/vite/licences.ts';
import { metadata } from './scripts/vite/metadata.ts';
import { listModules } from './scripts/vite/modules.ts';
import { notStarted } from './scripts/vite/notStarted.ts';
import { offerSingleFile, offline } from './scripts/vite/offline.ts';
import { contentSecurityPolicy, singlePolicy, sitePolicy } from './scripts/vite/policy.ts';
import { thumbnails } from './scripts/vite/thumbnails.ts';
import './src/node/fromSources.ts'; // plugins run the engine
import { ASSET_MARK, SERVICE_WORKER } from './src/runs/urls/siteFiles.ts';
import { minimumVersions } from './src/figures/page/player/browserSupport.ts';

const target = Object.entries(minimumVersions).map(([browser, version]) => `${browser}${version}`);

const checks = { bundlerTimings: false }; // a slow computer is no reason for a warning

/** Whether the module `entry` imports the module statically, directly or by way of others. */
function isImportedBy(entry: string, id: string, context: Rolldown.ChunkingContext): boolean {
  const modules = new Set([id]);
  for (const each of modules) {
    if (each.endsWith(entry)) return true;
    for (const importer of context.getModuleInfo(each)?.importers ?? []) modules.add(importer);
  }
  return false;
}

/**
 * Returns a chunk group for the modules that a page begins with, if another script needs them too. It has those
 * that all entries of one of the `users` import.
 */
const initialGroup = (name: string, ...users: readonly (readonly string[])[]) => ({
  name: (id: string, context: Rolldown.ChunkingContext) =>
    users.some((entries) => entries.every((entry) => isImportedBy(entry, id, context))) ? name : null,
  tags: ['$initial' as const],
  minShareCount: 2,
});

const PAGE = '/src/web/app/main.tsx';
const LESSON = '/src/lessons/page/index.ts';
const FIGURE = '/src/figures/page/embed/main.tsx';

/**
 * What the playground, a lesson and a figure all begin with is one file, where by default it would be forty.
 * `app` has what a figure does without, `stage` what the tour does without, and `panels` what both do without.
 * `figures` has what only figures begin with, and `readers` the readers of transcripts and links, with all
 * that they import.
 */
const chunkGroups = [
  initialGroup('shared', [FIGURE, PAGE], [FIGURE, PLAYGROUND, LESSON]),
  initialGroup('app', [PAGE], [PLAYGROUND, LESSON]),
  initialGroup('stage', [FIGURE, PLAYGROUND]),
  initialGroup('panels', [PLAYGROUND]),
  initialGroup('figures', [FIGURE]),
  {
    name: 'readers',
    test: /[\\/](?:figureScript|transcriptLink|readLink|transcript[\\/](?:hints|saved))\.ts$/,
  },
];

const stem = `[name]-[hash].${ASSET_MARK}`;
const script = ({ moduleIds }: Rolldown.PreRenderedChunk): string => `${folderOf(moduleIds)}/${stem}.js`;
const names = {
  entryFileNames: script,
  chunkFileNames: script,
  assetFileNames: ({ originalFileNames }: Rolldown.PreRenderedAsset) =>
    `${folderOf(originalFileNames)}/${stem}[extname]`,
};

const site = (): UserConfig => ({
  base: './',
  appType: 'mpa', // a missing file is a 404, which removes a service worker that another server has left
  plugins: [
    react(),
    editor(),
    metadata(),
    notStarted(),
    firstScreen(),
    flatImports(),
    thumbnails(),
    contentSecurityPolicy(sitePolicy),
    licences(),
    articles(),
    listModules(),
    writeChunkGroups(),
  ],
  worker: {
    format: 'es',
    plugins: () => [engineCore(), hostAsEntry(), flatImports(), listWorkerFiles(), listModules()],
    rolldownOptions: {
      checks,
      output: {
        ...names,
        chunkFileNames: `assets/engine-${stem}.js`,
        codeSplitting: { groups: [coreChunk] },
      },
    },
  },
  build: {
    target,
    modulePreload: false, // WebKit remembers a preload that failed, even after a reload
    chunkSizeWarningLimit: Infinity, // e2e/browser/site/download.spec.ts guards what a first visit loads
    rolldownOptions: {
      input: { index: 'index.html', embed: 'embed.html', editor: EDITOR_PAGE },
      checks,
      // With `const` at the top level, the minifier can inline what is used once.
      output: { ...names, topLevelVar: false, codeSplitting: { groups: chunkGroups } },
    },
  },
});

const player = (): UserConfig => ({
  publicDir: false,
  build: {
    target: 'es2015', // an older browser has to read it, to say that it is too old
    emptyOutDir: false,
    lib: {
      entry: 'src/figures/page/player/main.ts',
      formats: ['iife'],
      name: 'hashslot',
      fileName: () => 'hashslot.js',
    },
    // The page around it may have any encoding.
    rolldownOptions: {
      checks,
      output: { minify: { compress: { target: 'es2015' }, codegen: { asciiOnly: true } } },
    },
  },
});

const serviceWorker = (): UserConfig => ({
  publicDir: false,
  plugins: [offline()],
  build: {
    target,
    emptyOutDir: false,
    lib: {
      entry: 'src/web/offline/serviceWorker.ts',
      formats: ['iife'],
      name: 'hashslot',
      fileName: () => SERVICE_WORKER,
    },
    rolldownOptions: { checks, output: { minify: { codegen: { asciiOnly: true } } } },
  },
});

/** The script and the styles of written pages. write.mjs names the folder. */
const written = (name: 'site' | 'manual', entry: string) => (): UserConfig => ({
  publicDir: false,
  build: {
    target,
    emptyOutDir: false,
    license: { fileName: 'NOTICE' },
    lib: {
      entry,
      formats: ['iife'],
      name: `hashslot_${name}`,
      fileName: () => `${name}.js`,
      cssFileName: name,
    },
    rolldownOptions: { checks },
  },
});

/** build.mjs names the page. */
const single = (): UserConfig => ({
  publicDir: false,
  resolve: { alias: [{ find: /\?worker$/, replacement: '?worker&inline' }] },
  plugins: [
    react(),
    notStarted(),
    thumbnails(),
    viteSingleFile(),
    contentSecurityPolicy(singlePolicy),
    offerSingleFile(),
  ],
  worker: { rolldownOptions: { checks } },
  build: { target, outDir: 'dist/single', emptyOutDir: false, rolldownOptions: { checks } },
});

const modes: Readonly<Record<string, () => UserConfig>> = {
  player,
  single,
  site: written('site', 'src/site/browser/main.ts'),
  manual: written('manual', 'src/site/manual/browser/main.ts'),
  offline: serviceWorker,
};

export default defineConfig(({ mode }) => (modes[mode] ?? site)());
