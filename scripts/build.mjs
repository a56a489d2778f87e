// `npm run build`: the site in dist/, the script of its element, and the two self-contained pages in dist/single/.
import { pathToFileURL } from 'node:url';
import { ensureInstalled, root } from './install.mjs';

export async function buildSite() {
  process.env.NODE_ENV = 'production'; // whatever the caller has set
  const { build } = await import('vite');
  const options = /** @type {const} */ ({ root, logLevel: 'warn' });
  await build(options); // first, since it empties dist/
  await build({ ...options, mode: 'player' });
  for (const input of ['index.html', 'embed.html'])
    await build({ ...options, mode: 'single', build: { rolldownOptions: { input } } });
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  ensureInstalled();
  await buildSite();
}
