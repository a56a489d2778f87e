// Keeps what was built from the sources in node_modules/.cache, so that nothing is built twice. Tests are not sources.
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { root } from './install.mjs';

export const cache = join(root, 'node_modules/.cache/hashslot');
const STALE_AFTER_MS = 3_600_000; // by then, no program is still loading from it
const MAX_LOCK_AGE_MS = 300_000; // the ID of a process that was killed may be in use again
const LOCK_POLL_MS = 50;

/** @param {string} path */
export const isSource = (path) => /\.\w+$/.test(path) && !/\.(?:test|spec)\.\w+$|\btestdata\b/.test(path);

/** @type {(folder: string) => string[]} Node's own `recursive` takes several times as long. */
const filesBelow = (folder) =>
  readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? filesBelow(join(folder, entry.name)) : join(folder, entry.name),
  );

/** @param {string} path a file or a folder */
const filesIn = (path) => (statSync(join(root, path)).isFile() ? [path] : filesBelow(path));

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
 * The folder that `fill` has filled for this key, now or earlier. If several processes ask for it at once, one fills it and the
 * others wait. The lock only saves work: a folder is complete when it appears, also if two have filled it.
 * @param {string} name
 * @param {string} key
 * @param {(folder: string) => Promise<unknown>} fill
 */
export async function cachedFolder(name, key, fill) {
  const folder = join(cache, `${name}-${key}`);
  const lock = `${folder}.lock`;
  while (!existsSync(folder) && isLocked(lock)) await setTimeout(LOCK_POLL_MS);
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  writeFileSync(lock, String(process.pid));
  const draft = mkdtempSync(`${folder}.`);
  try {
    await fill(draft);
    renameSync(draft, folder);
  } catch (error) {
    rmSync(draft, { recursive: true, force: true });
    if (!existsSync(folder)) throw error; // otherwise another process was first
  } finally {
    rmSync(lock, { force: true });
  }
  removeStale(name);
  return folder;
}

/**
 * Whether the process that wrote this lock is still at work.
 * @param {string} lock
 */
function isLocked(lock) {
  try {
    const isRecent = Date.now() - statSync(lock).mtimeMs < MAX_LOCK_AGE_MS;
    return isRecent && process.kill(Number(readFileSync(lock, 'utf8')), 0); // signal 0 only tests that it exists
  } catch {
    return false;
  }
}

/** @param {string} name */
function removeStale(name) {
  for (const folder of readdirSync(cache).filter((found) => found.startsWith(`${name}-`))) {
    const path = join(cache, folder);
    const stat = statSync(path, { throwIfNoEntry: false });
    if (stat && Date.now() - stat.mtimeMs > STALE_AFTER_MS) rmSync(path, { recursive: true, force: true });
  }
}
