// `node scripts/write.mjs articles|example|gallery|site|manual FOLDER`: writes these pages into a folder. articles.mjs starts it.
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { repository, siteAddress } from './articles.mjs';
import { root } from './install.mjs';
import { bundled } from './run-ts.mjs';
import { viteBuild } from './site.mjs';

const [name = '', folder = ''] = process.argv.slice(2);
const [icon = ''] = /<link\s+rel="icon"[^>]*>/.exec(readFileSync(join(root, 'index.html'), 'utf8')) ?? [];
const published = { address: siteAddress(process.env.SITE), icon };

async function articles() {
  /** @type {typeof import('../src/web/articles/write.ts')} */
  const { writeArticles } = await import(pathToFileURL(await bundled('src/web/articles/write.ts')).href);
  return writeArticles(published);
}

async function example() {
  /** @type {typeof import('../src/web/manual/example.ts')} */
  const { writeExample } = await import(pathToFileURL(await bundled('src/web/manual/example.ts')).href);
  return writeExample(repository().read, published);
}

async function gallery() {
  /** @type {typeof import('../src/web/gallery/write.ts')} */
  const { writeGallery } = await import(pathToFileURL(await bundled('src/web/gallery/write.ts')).href);
  return writeGallery(published);
}

async function site() {
  await viteBuild({ mode: 'site', build: { outDir: join(folder, 'site') } });
  /** @type {typeof import('../src/web/manual/writeSite.ts')} */
  const { writeSite } = await import(pathToFileURL(await bundled('src/web/manual/writeSite.ts')).href);
  return writeSite(repository().read, published);
}

async function manual() {
  await viteBuild({ mode: 'manual', build: { outDir: join(folder, 'docs') } });
  /** @type {typeof import('../src/web/manual/write.ts')} */
  const { writeManual } = await import(pathToFileURL(await bundled('src/web/manual/write.ts')).href);
  const { files, copies } = writeManual(repository(), published);
  for (const [path, source] of copies) cpSync(join(root, source), join(folder, path));
  return files;
}

const write = [articles, example, gallery, site, manual].find((writer) => writer.name === name);
if (!write) throw new Error(`there are no pages named ${name}`);
for (const [path, text] of await write()) {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
}
