// All written pages: every link and picture leads to a file that exists, and every figure has a run that opens.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { drawThumbnails } from '../../figures/thumbnails/index.ts';
import { readLink } from '../../runs/share/readLink.ts';
import { languageCodes } from '../../runs/languages.ts';
import { SITE_SCRIPT, SITE_STYLES, sectionsIn } from '../../runs/urls/sitePaths.ts';
import { exampleArticles } from '../../site/manual/example.ts';
import { writeArticles, writeTopicPictures } from './write.ts';

const root = join(import.meta.dirname, '../../..');

const lessonsIn = (language: string): ReadonlyMap<string, string> => {
  const folder = join(root, 'src/lessons', language);
  return new Map(
    readdirSync(folder)
      .filter((file) => file.endsWith('.md'))
      .map((file) => [basename(file, '.md'), readFileSync(join(folder, file), 'utf8')]),
  );
};

const sources = { en: lessonsIn('en'), ko: lessonsIn('ko') };
const files = new Map([
  ...(await writeArticles({ address: null, icon: '' })),
  ...writeTopicPictures(drawThumbnails()),
]);
const pages = [...files].filter(([path]) => path.endsWith('.html'));
/** The build makes them from other sources. */
const built = [
  'index.html',
  'hashslot.js',
  SITE_SCRIPT,
  SITE_STYLES,
  ...languageCodes.flatMap((code) => exampleArticles.map(({ folder }) => `${folder(code)}index.html`)),
  ...languageCodes.flatMap((code) =>
    Object.values(sectionsIn(code)).map((path) => path.replace(/\/$/, '/index.html')),
  ),
];

const exists = (path: string): boolean =>
  files.has(path) || built.includes(path) || existsSync(join(root, 'public', path));

test('each lesson but the tour, the shop and the puzzles is a page in each language, and the table of contents leads to all', () => {
  for (const [language, folder] of [
    ['en', 'learn/'],
    ['ko', 'learn/ko/'],
  ] as const)
    for (const name of sources[language].keys()) {
      const isPage = !/^(?:tour|shop|puzzle-)/.test(name);
      expect(files.has(`${folder}${name}/index.html`)).toBe(isPage);
      expect(files.get(`${folder}index.html`)).toContain(isPage ? `href="${name}/"` : `?lesson=${name}`);
    }
});

describe.for(pages)('%s', ([path, html]) => {
  test('has no link to what is not there', () => {
    const addresses = [...html.matchAll(/\b(?:href|src|srcset)="([^"]+)"/g)].map(
      ([, address = '']) => address,
    );
    expect(addresses.length).toBeGreaterThan(4);
    const missing = addresses.filter((address) => {
      const target = posix.join(posix.dirname(path), address.replace(/[?#].*$/, ''));
      return !exists(/(?:^|\/)\.?$/.test(target) ? posix.join(target, 'index.html') : target);
    });
    expect(missing).toEqual([]);
  });
  test('has a title that names Redis and asks a question', () => {
    expect(/<title>(.*)<\/title>/.exec(html)?.[1]).toMatch(/Redis.*\?/);
  });
  test('has figures that open', async () => {
    for (const [, run = ''] of html.matchAll(/ run="([^"]+)"/g))
      expect(await readLink(run)).not.toHaveProperty('why');
  });
});

test('the picture of a case does not say what is wrong', () => {
  const pictures = [...files].filter(([path]) => /^learn\/case-.*\.svg$/.test(path));
  expect(new Set(pictures.map(([path]) => basename(path)))).toEqual(new Set(['0.svg', '0-narrow.svg']));
  for (const [, svg] of pictures) expect(svg.replaceAll(/<[^>]*>/g, ' ')).not.toMatch(/memory|refuses|OOM/i);
});

test('the picture of a single server has its disk, as in the lesson', () => {
  expect(files.get('learn/alone/0.svg')).toContain('snapshot (RDB)');
});

test('pictures are small', () => {
  const pictures = [...files].filter(([path]) => path.endsWith('.svg'));
  expect(pictures.length).toBeGreaterThan(0);
  expect(pictures.filter(([, svg]) => Buffer.byteLength(svg) >= 30_000).map(([path]) => path)).toEqual([]);
});
