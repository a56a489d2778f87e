// What Vite builds for browsers. Without a mode: the site, plain files that work under any sub-path. `player`: hashslot.js, the script
// of <hashslot-player>. `single`: one self-contained page, which also runs from a disk and in a sandboxed frame.
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import type { UserConfig } from 'vite';
import { viteSingleFile } from 'vite-plugin-singlefile';
import { articles } from './scripts/vite/articles.ts';
import { licences } from './scripts/vite/licences.ts';
import { notStarted } from './scripts/vite/notStarted.ts';
import { contentSecurityPolicy, singlePolicy, sitePolicy } from './scripts/vite/policy.ts';
import { minimumVersions } from './src/web/player/support.ts';

const target = Object.entries(minimumVersions).map(([browser, version]) => `${browser}${version}`);

const checks = { bundlerTimings: false }; // a slow computer is no reason for a warning

/** What both pages begin with is one file. By default it would be forty. */
const shared = { name: 'shared', tags: ['$initial' as const], minShareCount: 2 };

const site = (): UserConfig => ({
  base: './',
  plugins: [react(), notStarted(), contentSecurityPolicy(sitePolicy), licences(), articles()],
  worker: { rolldownOptions: { checks } },
  build: {
    target,
    modulePreload: false, // WebKit remembers a preload that failed, even after a reload
    chunkSizeWarningLimit: Infinity, // e2e/browser/download.spec.ts guards the size
    rolldownOptions: {
      input: ['index.html', 'embed.html'],
      checks,
      output: { codeSplitting: { groups: [shared] } },
    },
  },
});

const player = (): UserConfig => ({
  publicDir: false,
  build: {
    target: 'es2015', // an older browser has to read it, to say that it is too old
    emptyOutDir: false,
    lib: {
      entry: 'src/web/player/main.ts',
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

/** build.mjs names the page. */
const single = (): UserConfig => ({
  publicDir: false,
  resolve: { alias: [{ find: /\?worker$/, replacement: '?worker&inline' }] },
  plugins: [react(), notStarted(), viteSingleFile(), contentSecurityPolicy(singlePolicy)],
  worker: { rolldownOptions: { checks } },
  build: { target, outDir: 'dist/single', emptyOutDir: false, rolldownOptions: { checks } },
});

export default defineConfig(({ mode }) =>
  mode === 'player' ? player() : mode === 'single' ? single() : site(),
);
