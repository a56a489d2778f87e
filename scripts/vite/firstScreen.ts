// Puts the first screen into both pages, and makes a first visit ask for all scripts at once, and then for the worker.
import { basename } from 'node:path';
import { pathToFileURL } from 'node:url';
import { normalizePath } from 'vite';
import type { Plugin, Rolldown } from 'vite';
import type * as Writer from '../../src/web/firstScreen/write.ts';
import { bundled } from '../run-ts.mjs';
import { EDITOR_PAGE } from './editor.ts';

/** Returns the scripts that read the hash of a figure's URL, except those that `entry` starts with. */
function hashReaders(bundle: Rolldown.OutputBundle, entry: Rolldown.OutputChunk): readonly string[] {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const reader = chunks.find(({ moduleIds }) =>
    moduleIds.some((id) => normalizePath(id).endsWith('/src/web/embed/openTranscript.ts')),
  );
  if (!reader) throw new Error('the build has no reader of transcripts');
  const needed = new Set([reader.fileName]);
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
      writer = bundled('src/web/firstScreen/write.ts').then((file) => import(pathToFileURL(file).href));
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
        const readers = page === 'embed' && chunk ? hashReaders(bundle, chunk) : [];
        const helpers = [show, fit, startEarlyWorker].map(String).join(', ');
        const script = `<script data-worker="./${worker}" data-script="${shared}" data-readers="${readers.join(' ')}">(${boot.toString()})(${JSON.stringify(bootOptions)}, ${helpers})</script>`;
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
