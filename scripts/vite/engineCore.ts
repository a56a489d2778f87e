// Builds the site's worker with the engine's core alone. Its optional parts become files of their own.
import { join } from 'node:path';
import { normalizePath } from 'vite';
import type { Plugin, Rolldown } from 'vite';
import { root } from '../install.mjs';

const ALL_PARTS = normalizePath(join(root, 'src/engine/parts/all.ts'));

/** Leaves the optional parts out of `create`. Only src/worker/downloads.ts imports them then. */
export const engineCore = (): Plugin => ({
  name: 'hashslot:engine-core',
  enforce: 'pre',
  load: (id) => (id === ALL_PARTS ? 'export function installBundledParts() {}' : null),
});

/**
 * Puts the core into one file beside the worker's entry. No part may import the entry itself: WebKit would run
 * it a second time.
 */
export const coreChunk: Rolldown.CodeSplittingGroup = {
  name: 'core',
  tags: ['$initial'],
  test: (id) => !normalizePath(id).endsWith('/src/worker/worker.ts'),
};
