// Builds what browsers load: the site in dist/, and the two self-contained pages in dist/single/. vite.config.ts says how.
import { copyFileSync, cpSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { articlesFolder } from './articles.mjs';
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

/** The playground, the embedded page and the element. */
export async function buildPages() {
  mkdirSync(dist, { recursive: true });
  for (const name of siteEntries()) rmSync(join(dist, name), { recursive: true });
  await viteBuild({ build: { emptyOutDir: false } }); // other projects may import from dist/package
  // `docusaurus serve` redirects each .html file, and drops the base path and the query on the way.
  copyFileSync(join(dist, 'embed.html'), join(dist, 'embed.htm'));
  await viteBuild({ mode: 'player' });
}

export const buildArticles = async () => cpSync(await articlesFolder(), dist, { recursive: true });

export async function buildSite() {
  await Promise.all([buildPages(), articlesFolder()]);
  await buildArticles();
  await viteBuild({ mode: 'offline' }); // last: it lists the other files
}

export async function buildSingleFiles() {
  for (const input of ['index.html', 'embed.html'])
    await viteBuild({ mode: 'single', build: { rolldownOptions: { input } } });
}
