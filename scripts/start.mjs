// `npm start`: installs what is missing, builds the site, serves it and prints its address.
import { join } from 'node:path';
import { buildSite } from './build.mjs';
import { ensureInstalled, root } from './install.mjs';
import { serveOnFreePort } from './serve.mjs';

ensureInstalled();
await buildSite();
const { port } = await serveOnFreePort(join(root, 'dist'));
console.log(`Hashslot runs at http://localhost:${port}/  (Ctrl+C stops it)`);
