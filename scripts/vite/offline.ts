// Makes the built site work offline and installable: writes the icons and the manifest, puts the version into index.html, and gives
// the service worker its list of files. Boundary: it reads dist/, so the site and hashslot.js are built before.
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { languageCodes } from '../../src/runs/languages.ts';
import {
  ASSET_MARK,
  LAZY_MODULES_META,
  SINGLE_FILE_META,
  VERSION_META,
  WHOLE_SITE,
} from '../../src/runs/urls/siteFiles.ts';
import type { FileGroup } from '../../src/runs/urls/siteFiles.ts';
import type { GroupFiles, PrecacheManifest, UnhashedFile } from '../../src/web/offline/precache.ts';
import { root } from '../install.mjs';
import { groupTranslations, readChunkGroups } from './fileGroups.ts';

const MANIFEST = 'hashslot.webmanifest';

const dist = join(root, 'dist');
const read = (path: string): Buffer => readFileSync(join(dist, path));
const hash = (content: Buffer | string) => createHash('sha256').update(content);

const filesIn = (folder: string): string[] =>
  readdirSync(join(dist, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter((path) => statSync(join(dist, path)).isFile())
    .toSorted();

function addTo(page: string, ...tags: readonly string[]): void {
  const lines = tags.map((tag) => `  <${tag} ${WHOLE_SITE} />\n  `).join('');
  writeFileSync(join(dist, page), read(page).toString().replace('</head>', `${lines}</head>`));
}

const addToPage = (...tags: readonly string[]): void => addTo('index.html', ...tags);

/** The icon of index.html, for home screens. It fills its square, and the ring is inside the part that masks keep. */
function writeIcon(size: number): string {
  const png = readFileSync(join(root, `scripts/vite/icons/${size}.png`));
  const path = `assets/icon${size}-${hash(png).digest('hex').slice(0, 8)}.${ASSET_MARK}.png`;
  writeFileSync(join(dist, path), png);
  return path;
}

function writeManifest(): void {
  const icons = [192, 512].flatMap((size) => {
    const src = writeIcon(size);
    return ['any', 'maskable'].map((purpose) => ({
      src,
      sizes: `${size}x${size}`,
      type: 'image/png',
      purpose,
    }));
  });
  // Without an `id`, the start address is the id, so each copy on an origin is an app of its own.
  const app = { name: 'Hashslot', start_url: './', scope: './', display: 'standalone' };
  const colours = { background_color: '#fbfaf7', theme_color: '#fbfaf7' };
  writeFileSync(join(dist, MANIFEST), JSON.stringify({ ...app, ...colours, icons }));
}

/** The figure and the editor are known by the names of their scripts, and an article by its title. */
function describe(path: string): UnhashedFile {
  if (!/\.html?$/.test(path)) return { path, sha256: hash(read(path)).digest('base64') };
  const page = read(path).toString();
  const [text] =
    /(?:assets\/embed|\/editor)-[^"]+\.js/.exec(page) ?? /[^<>]* · Hashslot(?=<\/title>)/.exec(page) ?? [];
  if (!text) throw new Error(`${path} has nothing by which the service worker could know it`);
  return { path, text };
}

function sortIntoGroups(assets: readonly string[], others: readonly string[]): PrecacheManifest['groups'] {
  const groupsByPath = { ...groupTranslations(others), ...readChunkGroups() };
  const filesOf = (group: FileGroup): GroupFiles => {
    const belongs = (path: string): boolean => (groupsByPath[path] ?? ['common']).includes(group);
    return { assets: assets.filter(belongs), optional: others.filter(belongs).map(describe) };
  };
  const names: readonly FileGroup[] = ['common', 'mainThreadEngine', ...languageCodes];
  return Object.fromEntries(names.map((group) => [group, filesOf(group)])) as PrecacheManifest['groups'];
}

function prepare(): PrecacheManifest {
  writeManifest();
  addToPage(
    `link rel="manifest" href="./${MANIFEST}"`,
    `link rel="apple-touch-icon" href="./${writeIcon(180)}"`,
    'meta name="apple-mobile-web-app-title" content="Hashslot"',
    'meta name="theme-color" content="#0f1318" media="(prefers-color-scheme: dark)"',
  );
  const assets = filesIn('assets');
  const parts = assets.filter((path) => /^assets\/(?!worker-|engine-|embed-).*\.js$/.test(path));
  addToPage(`meta name="${LAZY_MODULES_META}" content="${parts.join(' ')}"`);
  const others = [
    MANIFEST,
    'embed.html',
    'embed.htm',
    'hashslot.js',
    ...['learn', 'editor', 'site', 'glossary'].flatMap(filesIn),
  ];
  const contents = ['index.html', ...assets, ...others].map((path) => path + hash(read(path)).digest('hex'));
  const version = hash(contents.join()).digest('hex').slice(0, 16);
  addToPage(`meta name="${VERSION_META}" content="${version}"`);
  addTo('editor/index.html', `meta name="${VERSION_META}" content="${version}"`);
  return { version, groups: sortIntoGroups(assets, others) };
}

export const offline = (): Plugin => ({
  name: 'hashslot:offline',
  config: () => ({ define: { HASHSLOT_BUILD: JSON.stringify(prepare()) } }),
});

/** The site's menu offers the single file once it is built. The package has a copy of the site from before. */
export const offerSingleFile = (): Plugin => ({
  name: 'hashslot:offer-single-file',
  writeBundle(_, bundle) {
    if ('index.html' in bundle) addToPage(`meta name="${SINGLE_FILE_META}" content="./single/index.html"`);
  },
});
