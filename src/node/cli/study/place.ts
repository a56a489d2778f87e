// Where a live server is, and how to log in: redis://user:password@host:port, REDISCLI_AUTH, --user, --pass, --tls, as redis-cli
// takes them. Boundary: reads words and the environment. No message contains a password.
import { readFileSync } from 'node:fs';
import { UsageError } from '../options';
import type { Arguments } from '../options';

export interface Place {
  readonly host: string;
  readonly port: number;
  readonly user: string | null;
  readonly password: string | null;
  /** Null without TLS. */
  readonly tls: { readonly ca: string | null; readonly insecure: boolean } | null;
  /** Of a sentinel: the master that is meant. */
  readonly master: string | null;
}

const ADDRESS = /^(rediss?):\/\/(?:(.*)@)?(\[[\da-f:.]+\]|[\w.-]+)(?::(\d{1,5}))?(?:\/([\w.-]*))?$/is;
const PORT = 6379;

export function placeIn(url: string, args: Arguments): Place {
  const [, scheme = '', login, host = '', port = String(PORT), master = ''] = ADDRESS.exec(url) ?? [];
  if (host === '' || Number(port) < 1 || Number(port) > 65_535)
    throw new UsageError('--from takes a file, or an address such as redis://user:password@host:6379');
  const [user, password] = loginIn(login);
  const isSecure = scheme.toLowerCase() === 'rediss' || args.flags.has('tls');
  const cacert = args.values.get('cacert') ?? null;
  const insecure = args.flags.has('insecure');
  if (!isSecure && (cacert !== null || insecure))
    throw new UsageError(`--${insecure ? 'insecure' : 'cacert'} needs --tls or rediss://`);
  return {
    host: host.replace(/^\[|\]$/g, ''),
    port: Number(port),
    user: args.values.get('user') ?? user,
    password: args.values.get('pass') ?? password ?? process.env['REDISCLI_AUTH'] ?? null,
    tls: isSecure ? { ca: cacert === null ? null : certificateIn(cacert), insecure } : null,
    master: master === '' || /^\d+$/.test(master) ? null : master,
  };
}

/** Without a colon, all of it is the password. */
function loginIn(login: string | undefined): readonly [user: string | null, password: string | null] {
  if (login === undefined) return [null, null];
  const colon = login.indexOf(':');
  try {
    const user = colon === -1 ? '' : decodeURIComponent(login.slice(0, colon));
    return [user || null, decodeURIComponent(login.slice(colon + 1)) || null];
  } catch {
    throw new UsageError('--from: in the user or the password of the address, write % as %25');
  }
}

function certificateIn(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : String(error);
    throw new UsageError(`cannot read ${file}: ${code}`);
  }
}
