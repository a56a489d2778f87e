// A design with somebody's own names, and a password.
import { printDesign } from '../../../src/design/text.ts';
import { parseConfig } from '../../../src/engine/index.ts';
import type { Config } from '../../../src/engine/index.ts';
import { readLink } from '../../../src/runs/share/readLink.ts';

export const PASSWORD = 'hunter2hunter2';
export const PRIVATE = /cache-[ab]|eu-west|10\.9\.8|hunter2/;

const config = parseConfig({
  deployment: 'replication',
  parameters: { requirepass: PASSWORD, masterauth: PASSWORD },
  servers: [
    { name: 'cache-a', ip: '10.9.8.7', port: 6379, zone: 'eu-west-1a' },
    { name: 'cache-b', ip: '10.9.8.8', port: 6379, zone: 'eu-west-1b', master: 'cache-a' },
  ],
}) as Config;

export const pastedText = printDesign({ config, seed: 7 });

/** Returns all that a link holds, as JSON. */
export const contentOf = async (link: string): Promise<string> =>
  JSON.stringify(await readLink(new URL(link).hash.slice(1)));
