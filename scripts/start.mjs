// `npm start`: installs what is missing, builds the playground, serves it and prints its address. The articles and the manual
// follow while it runs.
import { pathToFileURL } from 'node:url';
import { ensureInstalled } from './install.mjs';
import { bundled } from './run-ts.mjs';
import { buildArticles, buildManual, buildPages, dist, offerManual } from './site.mjs';

ensureInstalled();
await buildPages();
offerManual();
/** @type {typeof import('../src/node/cli/open.ts')} */
const { serveSite } = await import(pathToFileURL(await bundled('src/node/cli/open.ts')).href);
const pending = Promise.all(
  [buildArticles(), buildManual()].map((work) => work.catch((error) => error.signal ?? console.error(error))), // Ctrl-C is no error
);
await serveSite({ folder: dist, pending });
