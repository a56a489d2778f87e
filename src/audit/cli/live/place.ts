// Where a live server is, and how to log in: an address such as redis://user:password@host:6379, and the options of redis-cli.
// Boundary: nothing connects here. No message quotes the address, since it may contain a password.
import { readFileSync } from 'node:fs';
import { codeOf, UsageError } from '../../../node/cli/options.ts';
import type { Arguments } from '../../../node/cli/options.ts';

export interface ConnectionTarget {
  readonly host: string;
  readonly port: number;
  readonly user: string | null;
  readonly password: string | null;
  /** The TLS settings, or null without TLS. */
  readonly tls: Tls | null;
  /** The name of the master to ask a sentinel about. */
  readonly master: string | null;
}

/** The settings of a TLS connection. Certificates and the key are the contents of their files. */
export interface Tls {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly sni?: string;
  readonly insecure: boolean;
}

const ADDRESS =
  /^(?:redis|valkey)(s?):\/\/(?:(.*)@)?(\[[\da-f:.]+\]|[\w.-]+)(?::(\d{1,5}))?(?:\/([\w.-]*))?$/is;
const PORT = 6379;
const tlsOptions = ['cacert', 'cert', 'key', 'sni', 'insecure'];

export const connectionOptions: readonly string[] = ['user', 'pass', 'tls', ...tlsOptions];

/**
 * Whether an argument is a server's URL, even with a mistyped scheme. Taken for a missing file, it would be
 * printed with its password.
 */
export const isAddress = (word: string): boolean => /^(?:(?:redis|valkey)s?:|[\w+-]{2,}:\/\/)/i.test(word);

export function placeIn(url: string, args: Arguments): ConnectionTarget {
  const [, secure = '', login, host = '', port = String(PORT), master = ''] = ADDRESS.exec(url) ?? [];
  if (host === '' || Number(port) < 1 || Number(port) > 65_535)
    throw new UsageError(
      'expected a file, or an address such as redis://user:password@host:6379; also rediss://, valkey:// and valkeys://',
    );
  const [user, password] = loginIn(login);
  return {
    host: host.replace(/^\[|\]$/g, ''),
    port: Number(port),
    user: args.values.get('user') ?? user,
    password: args.values.get('pass') ?? password ?? process.env['REDISCLI_AUTH'] ?? null,
    tls: tlsIn(args, secure !== '' || args.flags.has('tls')),
    master: master === '' || /^\d+$/.test(master) ? null : master,
  };
}

/** Splits `user:password` from a URL. Without a colon, all of it is the password. */
function loginIn(login: string | undefined): readonly [user: string | null, password: string | null] {
  if (login === undefined) return [null, null];
  const colon = login.indexOf(':');
  try {
    const user = colon === -1 ? '' : decodeURIComponent(login.slice(0, colon));
    return [user || null, decodeURIComponent(login.slice(colon + 1)) || null];
  } catch {
    throw new UsageError('in the user or the password of the address, write % as %25');
  }
}

function tlsIn({ flags, values }: Arguments, isSecure: boolean): Tls | null {
  const given = tlsOptions.find((name) => flags.has(name) || values.has(name));
  if (!isSecure && given) throw new UsageError(`--${given} needs --tls or rediss://`);
  if (!isSecure) return null;
  if (values.has('key') && !values.has('cert')) throw new UsageError('--key needs --cert');
  const [ca, cert, key = cert] = ['cacert', 'cert', 'key'].map((name) => contentOf(values.get(name)));
  return { ca, cert, key, sni: values.get('sni'), insecure: flags.has('insecure') };
}

function contentOf(file: string | undefined): string | undefined {
  try {
    return file === undefined ? undefined : readFileSync(file, 'utf8');
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${codeOf(error)}`);
  }
}
