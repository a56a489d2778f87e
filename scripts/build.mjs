// `npm run build`: the site and its manual in dist/, the self-contained pages in dist/single/, and the npm package in dist/package/.
// For the tests, `--pages` builds only the playground, and `--if-changed` builds nothing if dist/ is up to date.
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writtenFolder } from './articles.mjs';
import { cache, fingerprint } from './cache.mjs';
import { ensureInstalled } from './install.mjs';
import { buildPackage } from './package.mjs';
import { buildManual, buildPages, buildSingleFiles, buildSite, dist, offerManual } from './site.mjs';
import { writeSitemap } from './sitemap.mjs';

ensureInstalled();
const scope = process.argv.includes('--pages') ? 'pages' : 'all';
const stampFile = join(cache, 'built');
const page = join(dist, 'index.html');
const sources = fingerprint(['src', 'scripts', 'public', 'index.html', 'embed.html', 'vite.config.ts']);
/** With the page's time, since other commands build into dist/ too. */
const stamp = () => `${sources} ${process.env.SITE} ${statSync(page).mtimeMs}`;

const isCurrent = () =>
  [stampFile, page].every(existsSync) &&
  [`${stamp()} all`, `${stamp()} ${scope}`].includes(readFileSync(stampFile, 'utf8'));

if (!process.argv.includes('--if-changed') || !isCurrent()) {
  if (scope === 'pages') await buildPages();
  else {
    await buildSite();
    // The package and the single files keep only one core busy.
    await Promise.all([writtenFolder('manual'), buildPackage().then(buildSingleFiles).then(offerManual)]);
  }
  mkdirSync(cache, { recursive: true });
  writeFileSync(stampFile, `${stamp()} ${scope}`);
}
if (scope === 'all') {
  await buildManual(); // it has its own cache, so a changed text builds nothing else
  writeSitemap(dist);
}
