// `hashslot open` and `npm start`: serves the page to this machine until Ctrl-C.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { serveOnFreePort } from './fileServer';
import { UsageError } from './options';

/** The package has the site beside this program. `npm run hashslot` runs it from node_modules/.cache/hashslot/NAME in a checkout. */
const sites = ['site', '../../../../dist'];

/** Undefined in a checkout that is not built. */
export const findSite = (): string | undefined =>
  sites
    .map((path) => join(import.meta.dirname, path))
    .find((folder) => existsSync(join(folder, 'hashslot.js')));

export function builtSite(): string {
  const site = findSite();
  if (site === undefined) throw new UsageError('the page is not built yet: run npm run build');
  return site;
}

export async function open(): Promise<number> {
  await serveSite(builtSite());
  return 0;
}

export async function serveSite(folder: string): Promise<void> {
  const { port, close } = await serveOnFreePort(folder);
  const stopped = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  process.stdout.write(`Hashslot runs at http://localhost:${port}/  (Ctrl+C stops it)\n`);
  await stopped;
  close();
}
