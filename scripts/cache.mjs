// Keeps what was built from the sources in node_modules/.cache, so that nothing is built twice. Tests are not sources.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './install.mjs';

export const cache = join(root, 'node_modules/.cache/hashslot');
const STALE_AFTER_MS = 3_600_000; // by then, no program is still loading from it

/** @param {string} path */
export const isSource = (path) => /\.\w+$/.test(path) && !/\.(?:test|spec)\.\w+$|\btestdata\b/.test(path);

/** @param {string} path a file or a folder */
const filesIn = (path) =>
  statSync(join(root, path)).isFile()
    ? [path]
    : readdirSync(join(root, path), { recursive: true, encoding: 'utf8' }).map((file) => join(path, file));

/**
 * One hash over name, size and modification time of the files.
 * @param {readonly string[]} paths files and folders, from the root
 * @param {(path: string) => boolean} [counts]
 */
export function fingerprint(paths, counts = isSource) {
  const hash = createHash('sha256').update(process.version);
  for (const name of [...paths, 'package-lock.json'].flatMap(filesIn).filter(counts).sort()) {
    const stat = statSync(join(root, name), { throwIfNoEntry: false }); // an editor may be replacing the file
    hash.update(`${name}\0${stat?.size}\0${stat?.mtimeMs}\n`);
  }
  return hash.digest('hex').slice(0, 16);
}

/**
 * The folder that `fill` has filled for this key, now or earlier. Several processes may ask for it at once.
 * @param {string} name
 * @param {string} key
 * @param {(folder: string) => Promise<unknown>} fill
 */
export async function cachedFolder(name, key, fill) {
  const folder = join(cache, `${name}-${key}`);
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  const draft = mkdtempSync(`${folder}.`);
  await fill(draft);
  try {
    renameSync(draft, folder);
  } catch {
    rmSync(draft, { recursive: true, force: true }); // another process was first
  }
  removeStale(name);
  return folder;
}

/** @param {string} name */
function removeStale(name) {
  for (const folder of readdirSync(cache).filter((found) => found.startsWith(`${name}-`))) {
    const path = join(cache, folder);
    const stat = statSync(path, { throwIfNoEntry: false });
    if (stat && Date.now() - stat.mtimeMs > STALE_AFTER_MS) rmSync(path, { recursive: true, force: true });
  }
}
