// `hashslot open` and `npm start`: serves the page to this machine until Ctrl-C.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isTaken, serveFiles, serveOnFreePort } from './fileServer.ts';
import type { Options } from './fileServer.ts';
import { UsageError, parseCount } from './options.ts';
import type { Arguments } from './options.ts';
import { stopSignal } from './stopSignal.ts';

/** Where the built site may be: beside this program in the package, or in dist/ of a checkout. */
const sites = ['site', '../../../dist'];

/** fileServer.ts refuses the service worker, and the page's menu then says nothing about offline use. */
const NOT_OFFLINE = 'Offline use is off, so the page needs this server. See docs/publishing.md#offline-use';

/** Returns the folder of the built site; undefined in a checkout that is not built. */
export const findSite = (): string | undefined =>
  sites
    .map((path) => join(import.meta.dirname, path))
    .find((folder) => existsSync(join(folder, 'hashslot.js')));

export function builtSite(): string {
  const site = findSite();
  if (site === undefined) throw new UsageError('the page is not built yet: run npm run build');
  return site;
}

export const portIn = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : parseCount('port', text, { min: 0, max: 65_535 });

export async function open({ values }: Arguments): Promise<number> {
  const port = portIn(values.get('port'));
  await serveSite({ folder: builtSite(), port });
  return 0;
}

function serveOn(options: Options) {
  return serveFiles(options).catch((error: unknown) => {
    if (!isTaken(error)) throw error;
    throw new UsageError(`port ${options.port} is taken; choose another one with --port`);
  });
}

export async function serveSite(options: Options): Promise<void> {
  const { port, close } = await (options.port === undefined ? serveOnFreePort(options) : serveOn(options));
  const host = options.port === 0 ? '127.0.0.1' : 'localhost'; // such a port is bound on IPv4 only
  const stopped = stopSignal();
  process.stdout.write(`Hashslot runs at http://${host}:${port}/  (Ctrl+C stops it)\n${NOT_OFFLINE}\n`);
  await stopped;
  close();
}
