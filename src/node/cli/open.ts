// `hashslot open`: serves the page to this machine until Ctrl-C. Boundary: the package has the built site beside this program.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { serveOnFreePort } from '../../../scripts/serve.mjs';
import { UsageError } from './options';

export async function open(): Promise<number> {
  const site = join(import.meta.dirname, 'site');
  if (!existsSync(site))
    throw new UsageError('open is for an installed package; here, npm start serves the page');
  const { port, close } = await serveOnFreePort(site);
  process.stdout.write(`Hashslot runs at http://localhost:${port}/  (Ctrl+C stops it)\n`);
  await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  close();
  return 0;
}
