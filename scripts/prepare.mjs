// npm runs `prepare` before it packs this folder, also for an install from a git address: then the package is built.
// It also runs it after `npm ci` and `npm install` in a checkout, where nobody needs the package: then nothing happens.
import { isAbsolute, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from './install.mjs';
import { buildPackage } from './package.mjs';

/**
 * @param {NodeJS.ProcessEnv} env as npm sets it: INIT_CWD is where the person stands
 * @param {string} folder the one that npm prepares
 */
export function isWanted({ npm_command, INIT_CWD }, folder) {
  const way = relative(folder, INIT_CWD ?? folder);
  const isInside = !way.startsWith('..') && !isAbsolute(way);
  return !isInside || npm_command === 'pack' || npm_command === 'publish';
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href && isWanted(process.env, root))
  await buildPackage();
