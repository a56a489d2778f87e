// `npm start`: installs what is missing, builds the playground, serves it and prints its address. A written page, such as
// one of the manual, is built when it is first opened. The catalogue's pictures are drawn while the server already runs.
import { pathToFileURL } from 'node:url';
import { THUMBNAILS_MODULE, startPageWriter } from './articles.mjs';
import { ensureInstalled } from './install.mjs';
import { bundled } from './run-ts.mjs';
import { buildPages, dist, offerManual } from './site.mjs';

ensureInstalled();
const [program] = await Promise.all([
  bundled('src/node/cli/open.ts'),
  buildPages({ defersThumbnails: true }),
]);
offerManual();
/** @type {typeof import('../src/node/cli/open.ts')} */
const { serveSite } = await import(pathToFileURL(program).href);
const pages = startPageWriter(dist);
void pages.write(THUMBNAILS_MODULE);
await serveSite({ folder: dist, buildMissing: pages.write }).finally(pages.stop);
