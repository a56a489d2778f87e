// Puts the first screen into both pages, and makes a first visit ask for all scripts at once, and then for the worker.
// Fills in preparedTour.ts and versionsInBrief.ts of src/lessons, so that the tour can go on from its first screen.
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { minifySync, normalizePath } from 'vite';
import type { Plugin, Rolldown } from 'vite';
import type * as Writer from '../../src/site/firstScreen/write.ts';
import { root } from '../install.mjs';
import { EDITOR_PAGE } from './editor.ts';

export const PLAYGROUND = '/src/web/app/Playground.tsx';

/** The lazy module of each page that boot.ts may request early, with its name there. */
const earlyModules = {
  index: ['playground', PLAYGROUND],
  embed: ['readers', '/src/figures/page/embed/openTranscript.ts'],
} as const;

/** Returns the scripts that a lazy module needs, except those that `entry` starts with. */
function scriptsOf(
  module: string,
  bundle: Rolldown.OutputBundle,
  entry: Rolldown.OutputChunk,
): readonly string[] {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const own = chunks.find(({ moduleIds }) => moduleIds.some((id) => normalizePath(id).endsWith(module)));
  if (!own) throw new Error(`no chunk has ${module}`);
  const needed = new Set([own.fileName]);
  for (const name of needed)
    for (const next of chunks.find(({ fileName }) => fileName === name)?.imports ?? []) needed.add(next);
  return [...needed].filter((name) => name !== entry.fileName && !entry.imports.includes(name));
}

export function firstScreen(): Plugin {
  let writer: Promise<typeof Writer>;
  return {
    name: 'hashslot:first-screen',
    apply: 'build',
    buildStart() {
      // As an entry, its modules count among those that a page begins with, and join their chunks.
      this.emitFile({ type: 'chunk', id: join(root, PLAYGROUND), preserveSignature: 'allow-extension' });
      writer = import(pathToFileURL(join(root, 'src/site/firstScreen/write.ts')).href); // by Node, not as part of the config
    },
    load: {
      filter: { id: /[\\/]src[\\/]lessons[\\/](?:preparedTour|versionsInBrief)\.ts$/ },
      async handler(id) {
        const { prepareTour, versionsInBrief } = await writer;
        const name = basename(id, '.ts');
        return `export const ${name} = ${JSON.stringify(name === 'preparedTour' ? prepareTour() : versionsInBrief)};`;
      },
    },
    transformIndexHtml: {
      order: 'post',
      async handler(html, { filename, bundle = {}, chunk }) {
        if (normalizePath(filename) === EDITOR_PAGE) return html;
        const {
          boot,
          fitPicture: fit,
          showFirstScreen: show,
          startEarlyWorker,
          bootOptions,
          renderFirstScreens: templates,
        } = await writer;
        const worker = Object.keys(bundle).find((name) => name.startsWith('assets/worker-'));
        if (!worker) throw new Error('the build has no worker');
        const shared = chunk?.imports.find((name) => name.startsWith('assets/shared-'));
        if (!shared) throw new Error('the build has no shared script');
        const page = basename(filename) === 'embed.html' ? 'embed' : 'index';
        const [attribute, module] = earlyModules[page];
        const early = chunk ? scriptsOf(module, bundle, chunk) : [];
        const helpers = [show, fit, startEarlyWorker].map(String).join(', ');
        const { code } = minifySync(
          'boot.js',
          `(${boot.toString()})(${JSON.stringify(bootOptions)}, ${helpers})`,
        );
        const script = `<script data-worker="./${worker}" data-script="${shared}" data-${attribute}="${early.join(' ')}">${code}</script>`;
        // Not modulepreload: WebKit remembers a preload that failed, even after a reload.
        const imported = (chunk?.imports ?? []).map(
          (name) => `<script type="module" crossorigin src="./${name}"></script>`,
        );
        const first = await templates(page);
        // The picture waits for the style sheet, so that must not queue behind the scripts.
        const styleSheet = / *<link rel="stylesheet"[^>]*>\n/g;
        const styles = (html.match(styleSheet) ?? []).map((link) => link.trim());
        return html
          .replace(styleSheet, '')
          .replace('<script type="module"', (entry) => [...styles, script, ...imported, entry].join('\n    '))
          .replace('</body>', (end) => `  ${first}\n  ${end}`);
      },
    },
  };
}
