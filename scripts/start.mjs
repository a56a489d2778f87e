// `npm start`: installs what is missing, builds the playground, serves it and prints its address. A written page, such as
// one of the manual, is built when it is first opened.
import { parseArgs } from 'node:util';
import { startPageWriter } from './articles.mjs';
import { ensureInstalled } from './install.mjs';
import { buildPages, dist, offerManual } from './site.mjs';

const USAGE = `usage: npm start [-- --port PORT]

Installs what is missing, builds the playground, and serves it on the first free port from 4173.

  --port PORT  serves it on this port
  -h, --help   prints this text`;

const { values } = parseArgs({
  options: { port: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
});
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}

ensureInstalled();
await buildPages();
offerManual();
const { portIn, serveSite } = await import('../src/node/cli/open.ts');
const pages = startPageWriter(dist);
await serveSite({ folder: dist, port: portIn(values.port), buildMissing: pages.write }).finally(pages.stop);
