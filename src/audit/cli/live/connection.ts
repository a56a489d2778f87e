// One connection to a live server: a command, then its reply. Boundary: real sockets; what is asked is for live.ts.
// The reply to AUTH may quote the password, so it is never shown.
import { connect as connectPlain, isIP } from 'node:net';
import type { Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import type { Reply } from '../../../runs/rediscli/index.ts';
import { codeOf, UsageError } from '../../../node/cli/options.ts';
import type { ConnectionTarget } from './place.ts';
import { encode, readReply } from './resp.ts';
import type { ParsedReply } from './resp.ts';

const PATIENCE_MS = 10_000;
const MAX_REPLY_BYTES = 16 * 1024 * 1024;

export interface Connection {
  /** host:port, as messages name it. */
  readonly name: string;
  readonly ip: string;
  readonly port: number;
  ask(argv: readonly string[]): Promise<Reply>;
  close(): void;
}

export async function connectTo(place: ConnectionTarget): Promise<Connection> {
  const { host, port, user, password } = place;
  const name = host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
  const socket = open(place);
  const ask = asking(socket, name, place.tls !== null);
  await opened(socket, name, place.tls !== null);
  const connection = {
    name,
    ip: socket.remoteAddress ?? host,
    port,
    ask,
    close: () => void socket.destroy(),
  };
  if (password === null) return connection;
  const reply = await ask(['AUTH', ...(user === null ? [] : [user]), password]);
  // A server without a password says so, and can be asked all the same.
  if (reply.type !== 'error' || !reply.text.startsWith('WRONGPASS')) return connection;
  connection.close();
  throw new UsageError(`${name}: the user or the password is wrong`);
}

function open({ host, port, tls }: ConnectionTarget): Socket {
  if (!tls) return connectPlain({ host, port });
  const { ca, cert, key, sni = host, insecure } = tls;
  try {
    const servername = isIP(sni) === 0 ? sni : undefined;
    return connectSecurely({ host, port, servername, ca, cert, key, rejectUnauthorized: !insecure });
  } catch (error) {
    throw new UsageError(
      `--cert and --key take a certificate and its key, as PEM without a passphrase: ${reasonOf(error as Error)}`,
    );
  }
}

function opened(socket: Socket, name: string, isSecure: boolean): Promise<void> {
  return new Promise((done, failed) => {
    socket.setTimeout(PATIENCE_MS, () =>
      socket.destroy(new Error(`no answer within ${PATIENCE_MS / 1000} s`)),
    );
    socket.once(isSecure ? 'secureConnect' : 'connect', () => done());
    socket.once('error', (error) => failed(new UsageError(`cannot ask ${name}: ${reasonOf(error)}`)));
  });
}

const WANTS_CERTIFICATE = 'If it wants a client certificate, give one that it trusts with --cert and --key';

function reasonOf(error: Error): string {
  const code = codeOf(error);
  // OpenSSL's messages begin with numbers and the names of its functions.
  const reason = 'library' in error && 'reason' in error ? String(error.reason) : error.message || code;
  if (/^(?:SELF_SIGNED|DEPTH_ZERO_SELF_SIGNED|UNABLE_TO_(?:VERIFY|GET_ISSUER))/.test(code))
    return `${reason}. Name the authority of its certificate with --cacert FILE`;
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `${reason}. Give the name in its certificate with --sni NAME`;
  return /ALERT_.*(?:CERTIFICATE|UNKNOWN_CA|HANDSHAKE)/.test(code)
    ? `${reason}. ${WANTS_CERTIFICATE}`
    : reason;
}

interface PendingReply {
  readonly done: (reply: Reply) => void;
  readonly failed: (error: Error) => void;
}

/**
 * Returns a function that sends one command at a time, and resolves with its reply. If a server refuses a
 * connection before it is asked, what it said then is the reply.
 */
function asking(socket: Socket, name: string, isSecure: boolean): Connection['ask'] {
  const held: { heard: string; waiting: PendingReply | null; over: string | null } = {
    heard: '',
    waiting: null,
    over: null,
  };
  const look = (): void => {
    const { heard, waiting, over } = held;
    if (!waiting) return;
    const read = readWhole(heard);
    if (read === null && over === null) return;
    held.waiting = null;
    if (read === null || read === 'none')
      return waiting.failed(new UsageError(`${name}: ${read === null ? over : 'this is no Redis server'}`));
    held.heard = heard.slice(read.end);
    waiting.done(read.reply);
  };
  const end = (why: string): void => {
    held.over ??= why;
    look();
  };
  socket.on('data', (bytes: Buffer) => {
    held.heard += bytes.toString('latin1');
    if (held.heard.length > MAX_REPLY_BYTES) socket.destroy(new Error('the reply is longer than 16 MiB'));
    else look();
  });
  const closed = (): string => {
    const hint = isSecure ? WANTS_CERTIFICATE : 'If it uses TLS, add --tls';
    return `the server has closed the connection${socket.bytesRead === 0 ? `. ${hint}` : ''}`;
  };
  socket.on('error', (error) =>
    end(/^(?:ECONNRESET|EPIPE)$/.test(codeOf(error)) ? closed() : reasonOf(error)),
  );
  socket.on('close', () => end(closed()));
  return (argv) =>
    new Promise((done, failed) => {
      held.waiting = { done, failed };
      if (held.over === null) socket.write(encode(argv));
      look();
    });
}

/** Parses the first reply. Returns null while it is incomplete, and 'none' if it cannot become one. */
function readWhole(heard: string): ParsedReply | 'none' | null {
  try {
    return readReply(heard, 0);
  } catch {
    return 'none';
  }
}
