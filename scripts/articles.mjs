// Prints the lessons as ordinary pages: a JSON object with the text of each file by its path in the site. It is a program of its own, so
// that it works while the build does. With the site's address in the variable SITE, the pages have what search engines and previews need.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from './install.mjs';
import { bundled } from './run-ts.mjs';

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

/** The pages are kept beside the program that has written them, which is another one after each change of the sources. */
async function pages() {
  const address = siteAddress(process.env.SITE);
  const [icon = ''] = /<link\s+rel="icon"[^>]*>/.exec(readFileSync(join(root, 'index.html'), 'utf8')) ?? [];
  const site = { address, icon };
  const program = await bundled('src/web/articles/write.ts');
  const key = createHash('sha256').update(JSON.stringify(site)).digest('hex').slice(0, 16);
  const kept = join(dirname(program), `pages-${key}.json`);
  if (existsSync(kept)) return readFileSync(kept, 'utf8');
  /** @type {typeof import('../src/web/articles/write.ts')} */
  const { writeArticles } = await import(pathToFileURL(program).href);
  const files = await writeArticles(site);
  const text = JSON.stringify(Object.fromEntries(files));
  writeFileSync(`${kept}.${process.pid}`, text);
  renameSync(`${kept}.${process.pid}`, kept); // another process may be reading it
  return text;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href)
  await pages().then(
    (text) => process.stdout.write(text),
    (error) => {
      process.stderr.write(`${error.message}\n`);
      process.exitCode = 1;
    },
  );
