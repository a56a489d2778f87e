// `npm start`: installs what is missing, builds the site, serves it and prints its address.
import { pathToFileURL } from 'node:url';
import { ensureInstalled } from './install.mjs';
import { bundled } from './run-ts.mjs';
import { buildSingleFiles, buildSite, dist } from './site.mjs';

ensureInstalled();
await buildSite();
await buildSingleFiles();
/** @type {typeof import('../src/node/cli/open.ts')} */
const { serveSite } = await import(pathToFileURL(await bundled('src/node/cli/open.ts')).href);
await serveSite(dist);
