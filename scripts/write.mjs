// `node scripts/write.mjs FOLDER thumbnails|articles|example|gallery|site|manual`: writes these pages into a folder. Without a
// name, it writes each page when its parent process asks for it. articles.mjs starts it.
import { on } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import '../src/node/fromSources.ts';
import { THUMBNAILS_MODULE, repository, sectionOf, siteAddress } from './articles.mjs';
import { root } from './install.mjs';
import { viteBuild } from './site.mjs';

/** @typedef {import('../src/site/template/pathFilter.ts').PathFilter} PathFilter */
/** @typedef {ReadonlyMap<string, string>} Files */

const [folder = '', name] = process.argv.slice(2);
// oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- process is an EventEmitter, though not in its types
const requests = name ? [] : on(process, 'message');
const [icon = ''] = /<link\s+rel="icon"[^>]*>/.exec(readFileSync(join(root, 'index.html'), 'utf8')) ?? [];
const published = { address: siteAddress(process.env.SITE), icon };

const writers = await import('../src/site/manual/writers.ts');

/** @param {string} path */
const isMissing = (path) => !existsSync(join(folder, path));

/** @type {Record<string, (isWanted?: PathFilter) => Files | Promise<Files>>} */
const sections = {
  thumbnails() {
    const thumbnails = writers.drawThumbnails();
    const module = `export const thumbnails = ${JSON.stringify(thumbnails)};`;
    return new Map([...writers.writeTopicPictures(thumbnails), [THUMBNAILS_MODULE, module]]);
  },
  articles: (isWanted) => writers.writeArticles(published, isWanted),
  example: (isWanted) => writers.writeExample(repository().read, published, isWanted),
  gallery: (isWanted) => writers.writeGallery(published, isWanted),
  async site() {
    if (isMissing('site/site.js')) await viteBuild({ mode: 'site', build: { outDir: join(folder, 'site') } });
    return writers.writeGlossaryAndIndex(repository().read, published);
  },
  async manual(isWanted) {
    if (isMissing('docs/manual.js'))
      await viteBuild({ mode: 'manual', build: { outDir: join(folder, 'docs') } });
    const { files, copies } = writers.writeManual(repository(), published, isWanted);
    for (const [path, source] of copies) cpSync(join(root, source), join(folder, path), { force: false });
    return files;
  },
};

/**
 * Leaves alone the files that are there, since a server may be sending them.
 * @param {string} section
 * @param {PathFilter} [isWanted]
 */
async function write(section, isWanted) {
  const files = await sections[section]?.(isWanted);
  if (!files) throw new Error(`there are no pages named ${section}`);
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    if (isMissing(path)) writeFileSync(join(folder, path), text);
  }
}

if (name) await write(name);
for await (const [path] of requests) {
  if (isMissing(path))
    await write(sectionOf(path) ?? '', (prefix) => path.startsWith(prefix)).catch(console.error);
  process.send?.(path);
}
