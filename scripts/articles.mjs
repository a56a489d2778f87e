// Writes the lessons as ordinary pages. That runs every lesson, so it is done in a process of its own, beside the build.
// With the site's address in the variable SITE, the pages have what search engines and previews need.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { cachedFolder, fingerprint } from './cache.mjs';
import { root } from './install.mjs';
import { bundled } from './run-ts.mjs';

/**
 * With a slash at its end; null if none is given.
 * @param {string | undefined} given
 */
export function siteAddress(given) {
  if (!given) return null;
  if (!/^https?:/.test(given) || !URL.canParse(given))
    throw new Error(`SITE=${given} is no address such as https://your.site/hashslot/`);
  return new URL(given).href.replace(/[?#].*$/, '').replace(/\/*$/, '/');
}

/** A folder that has the pages under their paths in the site. */
export function articlesFolder() {
  const state = fingerprint(['src', 'scripts', 'index.html']) + siteAddress(process.env.SITE);
  const key = createHash('sha256').update(state).digest('hex').slice(0, 16);
  return cachedFolder('articles', key, (folder) =>
    promisify(execFile)(process.execPath, [fileURLToPath(import.meta.url), folder]),
  );
}

/** @param {string} folder */
async function write(folder) {
  const [icon = ''] = /<link\s+rel="icon"[^>]*>/.exec(readFileSync(join(root, 'index.html'), 'utf8')) ?? [];
  /** @type {typeof import('../src/web/articles/write.ts')} */
  const { writeArticles } = await import(pathToFileURL(await bundled('src/web/articles/write.ts')).href);
  for (const [path, text] of await writeArticles({ address: siteAddress(process.env.SITE), icon })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) await write(process.argv[2] ?? '');
