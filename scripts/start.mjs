// `npm start`: installs what is missing, builds the playground, serves it and prints its address. A written page, such as
// one of the manual, is built when it is first opened.
import { pathToFileURL } from 'node:url';
import { startPageWriter } from './articles.mjs';
import { ensureInstalled } from './install.mjs';
import { bundled } from './run-ts.mjs';
import { buildPages, dist, offerManual } from './site.mjs';

ensureInstalled();
const [program] = await Promise.all([bundled('src/node/cli/open.ts'), buildPages()]);
offerManual();
/** @type {typeof import('../src/node/cli/open.ts')} */
const { serveSite } = await import(pathToFileURL(program).href);
const pages = startPageWriter(dist);
await serveSite({ folder: dist, buildMissing: pages.write }).finally(pages.stop);
