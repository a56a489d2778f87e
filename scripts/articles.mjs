// The lessons, the article, the gallery and the manual as ordinary pages. Their figures run the engine, so write.mjs writes them in a process of its own.
// With the site's address in the variable SITE, the pages have what search engines and previews need.
import { execFile, fork } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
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

/** The module with the catalogue's pictures. The section `thumbnails` writes it, and Vite bundles it. */
export const THUMBNAILS_MODULE = 'thumbnails.mjs';

/** @typedef {'thumbnails' | 'articles' | 'example' | 'gallery' | 'site' | 'manual'} Section */

/** @type {Readonly<Record<string, Section>>} `site` has the header's script, the search and the glossary. */
const sections = {
  'learn/topics/': 'thumbnails',
  'learn/': 'articles',
  'example/': 'example',
  'editor/gallery/': 'gallery',
  'site/': 'site',
  'glossary/': 'site',
  'docs/': 'manual',
};

/** @param {string} path in the site */
export const sectionOf = (path) => Object.entries(sections).find(([folder]) => path.startsWith(folder))?.[1];

/**
 * The fingerprint of what a section is made from, besides the sources.
 * @param {Section} section
 */
function textsOf(section) {
  if (['thumbnails', 'articles', 'gallery'].includes(section)) return '';
  if (section !== 'manual') return fingerprint(['public'], (path) => path.endsWith('.md'));
  const places = ['docs', 'e2e', ...readdirSync(root).filter((name) => name.endsWith('.md'))];
  return fingerprint(places, (path) => /^docs|\.md$/.test(path));
}

const WRITER = join(root, 'scripts/write.mjs');
const execArgv = ['--max-semi-space-size=64']; // simulations make many short-lived objects

/**
 * A folder that has all pages of a section, under their paths in the site.
 * @param {Section} section
 */
export function writtenFolder(section) {
  const state =
    fingerprint(['src', 'scripts', 'index.html']) + textsOf(section) + siteAddress(process.env.SITE);
  const key = createHash('sha256').update(state).digest('hex').slice(0, 16);
  return cachedFolder(section, key, (folder) =>
    promisify(execFile)(process.execPath, [...execArgv, WRITER, folder, section]),
  );
}

/**
 * Writes single pages into a folder. All of them together take over a minute, and a visitor needs only one.
 * @param {string} folder
 */
export function startPageWriter(folder) {
  const child = fork(WRITER, [folder], { execArgv });
  /** @type {((value?: unknown) => void)[]} it answers in order */
  const waiting = [];
  child.on('message', () => waiting.shift()?.());
  child.on('disconnect', () => waiting.splice(0).forEach((done) => done()));
  return {
    /** @param {string} path of a file or a folder in the site */
    async write(path) {
      const file = posix.extname(path) ? path : posix.join(path, 'index.html');
      if (!sectionOf(file) || !child.connected) return;
      child.send(file);
      await new Promise((done) => waiting.push(done));
    },
    stop: () => void child.kill(),
  };
}

/** @returns {import('../src/site/manual/write.ts').Repository} */
export const repository = () => ({
  pages: readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name.replaceAll('\\', '/')}`)
    .toSorted(),
  read: (path) => (existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : null),
});
