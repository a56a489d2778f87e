// Writes sitemap.xml from the canonical addresses of the built pages. Without SITE they have none, and nothing is written.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** @param {string} folder */
export function writeSitemap(folder) {
  const addresses = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.html') && !/^(?:package|single)/.test(name))
    .flatMap(
      (name) => / rel="canonical" href="([^"]+)"/.exec(readFileSync(join(folder, name), 'utf8'))?.[1] ?? [],
    );
  if (addresses.length === 0) return;
  const lines = [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">',
    ...addresses.toSorted().map((address) => `  <url><loc>${address}</loc></url>`),
    '</urlset>',
  ];
  writeFileSync(join(folder, 'sitemap.xml'), `${lines.join('\n')}\n`);
}
