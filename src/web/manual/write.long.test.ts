// The real manual: every link, picture and search result leads to a file of the site, and to an anchor in it.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { repository } from '../../../scripts/articles.mjs';
import { root } from '../../../scripts/install.mjs';
import type { Passage } from './search';
import { writeManual } from './write';

const { files, copies } = writeManual(repository(), { address: null, icon: '' });
/** The build makes them from other sources. */
const built = [
  'index.html',
  'embed.html',
  'embed.htm',
  'hashslot.js',
  'docs/manual.js',
  'docs/manual.css',
  'example/index.html',
  'example/ko/index.html',
  'editor/index.html',
  'editor/gallery/index.html',
  'editor/gallery/ko/index.html',
];
const SITE = 'https://site.invalid/sub/';

function isDead(from: string, address: string): boolean {
  if (/^(?:https?|data):/.test(address)) return false;
  const { pathname, hash } = new URL(address, SITE + from);
  const path = decodeURI(pathname)
    .replace(/^\/sub\//, '')
    .replace(/(^|\/)$/, '$1index.html');
  const html = files.get(path);
  if (html !== undefined) return hash !== '' && !html.includes(` id="${decodeURIComponent(hash.slice(1))}"`);
  return !copies.has(path) && !built.includes(path) && !existsSync(join(root, 'public', path));
}

test.for([...files.keys()].filter((path) => path.endsWith('.html')))('%s has no dead link', (path) => {
  const addresses = files.get(path)?.match(/(?<= (?:href|src|srcset)=")[^"]*/g) ?? [];
  expect(addresses.length).toBeGreaterThan(4);
  expect(addresses.filter((address) => isDead(path, address))).toEqual([]);
});

test('each passage of the search can be opened', () => {
  const passages = JSON.parse(files.get('docs/search.json') ?? '') as Passage[];
  expect(passages.length).toBeGreaterThan(0);
  expect(passages.filter(({ href }) => isDead('', href))).toEqual([]);
});
