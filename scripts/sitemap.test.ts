// What search engines and link previews get of the front page and the editor.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../src/node/cli/testdata/program.ts';
import { writeSitemap } from './sitemap.mjs';
import { withMetadata } from './vite/metadata.ts';

const SITE = 'https://your.site/hashslot/';
const folder = tempFolder();
const front = (address: string | null) => withMetadata(readFileSync('index.html', 'utf8'), '', address);
const editor = (address: string | null) =>
  withMetadata(readFileSync('src/figures/page/editor/index.html', 'utf8'), 'editor/', address);

test('the front page links to lessons, articles and manual without a script', () => {
  expect(front(null).match(/(?<=<a href=")[^"]+/g)).toEqual(
    expect.arrayContaining(['./learn/', './learn/ko/', './example/cluster/', './docs/index.html']),
  );
});

test('with SITE, its preview has an absolute address', () => {
  expect(front(SITE)).toContain(`property="og:image" content="${SITE}failover.png"`);
});

test.each([SITE, null])('neither names a translation, since ?lang=ko is the same file (SITE=%s)', (site) => {
  expect(front(site) + editor(site)).not.toContain('hreflang');
});

test('the sitemap has each canonical address, and needs SITE', () => {
  const sitemap = join(folder, 'sitemap.xml');
  writeFileSync(join(folder, 'index.html'), front(null));
  writeSitemap(folder);
  expect(existsSync(sitemap)).toBe(false);
  writeFileSync(join(folder, 'index.html'), front(SITE));
  writeFileSync(join(folder, 'editor.html'), editor(SITE));
  writeSitemap(folder);
  expect(readFileSync(sitemap, 'utf8').match(/(?<=<loc>)[^<]+/g)).toEqual([SITE, `${SITE}editor/`]);
});
