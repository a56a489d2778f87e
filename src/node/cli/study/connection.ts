// One connection to a live server: a command, then its reply. Boundary: real sockets; what is asked is for live.ts.
// The reply to AUTH may quote the password, so it is never shown.
import { connect as connectPlain, isIP } from 'node:net';
import type { Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import type { Reply } from '../../../runs/rediscli';
import { UsageError } from '../options';
import type { Place } from './place';
import { encode, readReply } from './resp';
import type { Read } from './resp';

const PATIENCE_MS = 10_000;

export interface Connection {
  /** host:port, as messages name it. */
  readonly name: string;
  readonly ip: string;
  readonly port: number;
  ask(argv: readonly string[]): Promise<Reply>;
  close(): void;
}

export async function connectTo(place: Place): Promise<Connection> {
  const { host, port, user, password } = place;
  const name = host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
  const socket = open(place);
  const ask = asking(socket, name);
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

function open({ host, port, tls }: Place): Socket {
  if (!tls) return connectPlain({ host, port });
  return connectSecurely({
    host,
    port,
    ...(isIP(host) === 0 && { servername: host }),
    ...(tls.ca !== null && { ca: tls.ca }),
    rejectUnauthorized: !tls.insecure,
  });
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

function reasonOf(error: Error): string {
  const code = 'code' in error ? String(error.code) : '';
  if (/^(?:SELF_SIGNED|DEPTH_ZERO_SELF_SIGNED|UNABLE_TO_(?:VERIFY|GET_ISSUER))/.test(code))
    return `${error.message}. Name the authority of its certificate with --cacert FILE`;
  return error.message === '' ? code : error.message;
}

interface Waiting {
  readonly done: (reply: Reply) => void;
  readonly failed: (error: Error) => void;
}

/** One command at a time. A server may refuse a connection before it is asked: what it said then is the reply. */
function asking(socket: Socket, name: string): Connection['ask'] {
  const held: { heard: string; waiting: Waiting | null; over: string | null } = {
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
    look();
  });
  socket.on('error', (error) => end(reasonOf(error)));
  socket.on('close', () => end('the server has closed the connection'));
  return (argv) =>
    new Promise((done, failed) => {
      held.waiting = { done, failed };
      if (held.over === null) socket.write(encode(argv));
      look();
    });
}

/** Null while the reply is not complete, 'none' if it cannot become one. */
function readWhole(heard: string): Read | 'none' | null {
  try {
    return readReply(heard, 0);
  } catch {
    return 'none';
  }
}
