// Builds what browsers load: the site in dist/, and the two self-contained pages in dist/single/. vite.config.ts says how.
import { copyFileSync, cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writtenFolder } from './articles.mjs';
import { root } from './install.mjs';

export const dist = join(root, 'dist');

/** The names in dist/ that belong to the site. */
export const siteEntries = () =>
  readdirSync(dist).filter((name) => !/^(?:package|single|.*\.tgz)$/.test(name));

/** @param {import('vite').InlineConfig} config */
export async function viteBuild(config) {
  process.env.NODE_ENV = 'production'; // whatever the caller has set
  const { build } = await import('vite'); // it may have been installed just now
  await build({ root, logLevel: 'warn', ...config });
}

/** The playground, the embedded page, the editor and the element. */
export async function buildPages() {
  mkdirSync(dist, { recursive: true });
  for (const name of siteEntries()) rmSync(join(dist, name), { recursive: true });
  await Promise.all([
    viteBuild({ build: { emptyOutDir: false } }), // other projects may import from dist/package
    writtenFolder('thumbnails'), // on another core, before Vite asks for them
  ]);
  // `docusaurus serve` redirects each .html file, and drops the base path and the query on the way.
  copyFileSync(join(dist, 'embed.html'), join(dist, 'embed.htm'));
  await viteBuild({ mode: 'player' });
}

export async function buildSite() {
  const [, ...folders] = await Promise.all([
    buildPages(),
    writtenFolder('articles'),
    writtenFolder('example'),
    writtenFolder('gallery'),
    writtenFolder('site'),
  ]);
  for (const folder of folders) cpSync(folder, dist, { recursive: true });
  cpSync(join(await writtenFolder('thumbnails'), 'learn'), join(dist, 'learn'), { recursive: true });
  await viteBuild({ mode: 'offline' }); // last: it lists the other files
}

/** Not part of `buildSite`, whose files the service worker saves and the package copies. */
export async function buildManual() {
  const folder = await writtenFolder('manual');
  rmSync(join(dist, 'docs'), { recursive: true, force: true });
  cpSync(folder, dist, { recursive: true });
}

/** Makes the playground and the editor link to the manual. A copy without this tag has no such link. */
export function offerManual() {
  /** @typedef {typeof import('../src/runs/urls/siteFiles.ts')} Names */
  /** @type {Names['MANUAL_META']} */
  const name = 'hashslot-manual';
  /** @type {Names['WHOLE_SITE']} */
  const mark = 'data-whole-site';
  for (const [path, manual] of Object.entries({ 'index.html': './docs/', 'editor/index.html': '../docs/' })) {
    const page = join(dist, path);
    const tag = `<meta name="${name}" content="${manual}" ${mark} />`;
    const html = readFileSync(page, 'utf8');
    if (!html.includes(tag)) writeFileSync(page, html.replace('</head>', `  ${tag}\n  </head>`));
  }
}

export async function buildSingleFiles() {
  for (const input of ['index.html', 'embed.html'])
    await viteBuild({ mode: 'single', build: { rolldownOptions: { input } } });
  copyFileSync(join(dist, 'single/embed.html'), join(dist, 'single/embed.htm')); // Share writes this address
}
