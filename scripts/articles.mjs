// The lessons, the article, the gallery and the manual as ordinary pages. Their figures run the engine, so write.mjs writes them in a process of its own.
// With the site's address in the variable SITE, the pages have what search engines and previews need.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { cachedFolder, fingerprint } from './cache.mjs';
import { root } from './install.mjs';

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

/**
 * A folder that has the pages under their paths in the site.
 * @param {'articles' | 'example' | 'gallery' | 'site' | 'manual'} name
 * @param {string} [texts] the fingerprint of what they are made from, besides the sources
 */
function writtenFolder(name, texts = '') {
  const state = fingerprint(['src', 'scripts', 'index.html']) + texts + siteAddress(process.env.SITE);
  const key = createHash('sha256').update(state).digest('hex').slice(0, 16);
  return cachedFolder(name, key, (folder) =>
    promisify(execFile)(process.execPath, [join(root, 'scripts/write.mjs'), name, folder]),
  );
}

export const articlesFolder = () => writtenFolder('articles');

const articleTexts = () => fingerprint(['public'], (path) => path.endsWith('.md'));

export const exampleFolder = () => writtenFolder('example', articleTexts());

/** The header's script, the search and the glossary. */
export const siteFolder = () => writtenFolder('site', articleTexts());

export const galleryFolder = () => writtenFolder('gallery');

export function manualFolder() {
  const places = ['docs', 'e2e', ...readdirSync(root).filter((name) => name.endsWith('.md'))];
  return writtenFolder(
    'manual',
    fingerprint(places, (path) => /^docs|\.md$/.test(path)),
  );
}

/** @returns {import('../src/web/manual/write.ts').Repository} */
export const repository = () => ({
  pages: readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name.replaceAll('\\', '/')}`)
    .toSorted(),
  read: (path) => (existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : null),
});
