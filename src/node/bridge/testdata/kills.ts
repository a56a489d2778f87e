// What a client does before its server is killed, and how its connection then ends. Source: redis-server 7.0.15 on Linux.
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

export interface Victim {
  readonly port: number;
  readonly signal: (what: 'freeze' | 'thaw' | 'kill') => void;
  /** Lets the server take what was sent, and so many milliseconds pass. Default: in real time. */
  readonly pass?: (ms: number) => Promise<void>;
}

/** A step is a signal, or bytes that the client sends. */
export const kills: readonly (readonly [steps: readonly string[], end: 'closed' | 'ECONNRESET'])[] = [
  [[], 'closed'],
  [['freeze'], 'closed'],
  [['freeze', 'PING\r\n'], 'ECONNRESET'],
  [['freeze', 'PI'], 'ECONNRESET'],
  [['PI'], 'closed'],
  [['BLPOP a 0\r\n', 'PING\r\n'], 'closed'],
  [['BLPOP a 0\r\n', 'freeze'], 'closed'],
  [['freeze', 'BLPOP a 0\r\n', 'thaw'], 'closed'],
  [['CLIENT PAUSE 5000\r\n', 'GET a\r\n'], 'closed'],
  [['DEBUG SLEEP 2\r\n'], 'closed'],
  [['DEBUG SLEEP 2\r\nPING\r\n'], 'closed'],
  [['DEBUG SLEEP 2\r\n', 'PING\r\n'], 'ECONNRESET'],
  [['DEBUG SLEEP 2\r\n', 'freeze'], 'closed'],
  [['MULTI\r\nSET a b\r\nDEBUG SLEEP 2\r\n', 'EXEC\r\n'], 'closed'],
];

export async function endAfter(victim: Victim, steps: readonly string[]): Promise<string> {
  const socket = connect({ host: '127.0.0.1', port: victim.port, noDelay: true });
  socket.write('PING\r\n');
  await once(socket, 'data');
  for (const step of steps) {
    if (step === 'freeze' || step === 'thaw') victim.signal(step);
    else socket.write(step);
    await pass(victim, 50);
  }
  victim.signal('kill');
  let said = '';
  socket.on('data', (bytes) => (said += String(bytes)));
  const end = await once(socket, 'close').then(
    () => 'closed',
    (error: NodeJS.ErrnoException) => String(error.code),
  );
  socket.destroy();
  return said === '' ? end : `${end} after ${said}`;
}

/** A server is frozen in a long command, for longer than that takes. What has the client heard by then, and after the last signal? */
export const freezes = [
  ['', 'thaw', ['', '+OK\r\n']],
  ['QUIT\r\n', 'thaw', ['', '+OK\r\n+OK\r\nclosed']],
  ['', 'kill', ['', 'closed']],
  ['QUIT\r\n', 'kill', ['', 'closed']],
] as const;

export async function heardAround(victim: Victim, behind: string, last: 'thaw' | 'kill'): Promise<string[]> {
  const socket = connect({ host: '127.0.0.1', port: victim.port, noDelay: true });
  socket.write('PING\r\n');
  await once(socket, 'data');
  let said = '';
  socket.on('data', (bytes) => (said += String(bytes)));
  socket.on('close', () => (said += 'closed'));
  socket.write(`DEBUG SLEEP 1\r\n${behind}`);
  await pass(victim, 100);
  victim.signal('freeze');
  await pass(victim, 1200);
  const before = said;
  victim.signal(last);
  await pass(victim, 300);
  const after = said.slice(before.length);
  socket.destroy();
  return [before, after];
}

const pass = (victim: Victim, ms: number): Promise<void> => (victim.pass ?? sleep)(ms);
