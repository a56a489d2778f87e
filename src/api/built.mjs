// Finds the code of an entry: the built file of the package, or in a checkout its sources, bundled when they are first used.
// Boundary: plain Node, since it also runs where nothing was built, and then says so.
import { existsSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** The message says how to mend it. */
export class NotBuilt extends Error {}

const howToMend = `hashslot is installed, but not built. An install from a git address needs a script, and your npm ignores scripts.
Install it again from the same address:
  npm uninstall hashslot
  npm install --ignore-scripts=false ADDRESS`;

/**
 * @param {string} source path of a .ts file, from the root
 * @param {() => Promise<unknown>} importBuilt imports the built file; bundlers read its name there
 */
export async function load(source, importBuilt) {
  const bundler = new URL('../../scripts/run-ts.mjs', import.meta.url);
  if (existsSync(bundler)) {
    /** @type {typeof import('../../scripts/run-ts.mjs')} */
    const { bundled } = await import(bundler.href);
    return import(pathToFileURL(await bundled(source)).href);
  }
  try {
    return await importBuilt();
  } catch (error) {
    const isBuilt = existsSync(fileURLToPath(new URL('../../dist/package', import.meta.url)));
    throw isBuilt ? error : new NotBuilt(howToMend);
  }
}
