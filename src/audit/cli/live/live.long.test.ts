// `--from redis://…` asks a server of our own. Passwords work as with redis-cli, and appear in no message.
import { createServer } from 'node:net';
import type { Server } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startBridge, worldOf } from '../../../node/bridge/index.ts';
import type { Bridge } from '../../../node/bridge/index.ts';
import { argumentsOf } from '../../../node/cli/command.ts';
import { commands } from '../../../node/cli/commands.ts';
import { reportedIn } from '../reported/read.ts';
import { readLive } from './live.ts';
import { placeIn } from './place.ts';

const PASSWORD = 'p@ss:w%rd';
const FIRST_PORT = 23_000;
const PORTS = 1000;
const EACH = 10;

/** The first ten free ports of a range that no other test uses. */
async function started(options: Readonly<Record<string, string>>): Promise<Bridge> {
  for (let port = FIRST_PORT; port < FIRST_PORT + PORTS; port += EACH)
    try {
      return await startBridge({
        ...worldOf({ ...options, port: String(port) }),
        host: '127.0.0.1',
        control: 0,
      });
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'EADDRINUSE')) throw error;
    }
  throw new Error('no ports are free');
}

/** Listens on the first free port of the same range, from its other end. */
async function listening(server: Server): Promise<number> {
  for (let port = FIRST_PORT + PORTS - 1; port >= FIRST_PORT; port--) {
    server.listen(port, '127.0.0.1');
    const isFree = await new Promise((done) => {
      server.once('listening', () => done(true)).once('error', () => done(false));
    });
    if (isFree) return port;
  }
  throw new Error('no ports are free');
}

const held: { bridge: Bridge | null } = { bridge: null };
beforeAll(async () => {
  held.bridge = await started({ masters: '3', replicas: '1', requirepass: PASSWORD, masterauth: PASSWORD });
});
afterAll(() => held.bridge?.close());

const address = (): string => held.bridge?.addresses()['n1'] ?? '';
const ask = (url: string, ...words: readonly string[]): ReturnType<typeof readLive> =>
  readLive(placeIn(url, argumentsOf(commands.study, words)));

test('the deployment and its settings, with the password in the address, after --pass or in REDISCLI_AUTH', async () => {
  const inAddress = await ask(`redis://:${encodeURIComponent(PASSWORD)}@${address()}`);
  expect(inAddress.name).toBe(address());
  const { config } = reportedIn([inAddress], {}).model;
  expect(config.servers).toHaveLength(6);
  expect(config['cluster-node-timeout']).toBe(5000);

  expect((await ask(`redis://${address()}`, '--user', 'default', '--pass', PASSWORD)).text).toContain(
    'myself',
  );
  process.env['REDISCLI_AUTH'] = PASSWORD;
  try {
    expect((await ask(`redis://${address()}`)).text).toContain('myself');
  } finally {
    delete process.env['REDISCLI_AUTH'];
  }
});

test('a wrong password is refused without being shown', async () => {
  const refused = ask(`redis://default:secret@${address()}`);
  await expect(refused).rejects.toThrow(`${address()}: the user or the password is wrong`);
  await expect(ask(`redis://${address()}`)).rejects.toThrow('NOAUTH');
});

test.each([
  ['-DENIED Redis is running in protected mode\r\n', 'INFO: DENIED Redis is running in protected mode'],
  ['HTTP/1.1 400 Bad Request\r\n', 'this is no Redis server'],
  ['*99999999999\r\n$-7\r\n', 'this is no Redis server'],
  ['', 'the server has closed the connection'],
])('a server that says %j and hangs up is no riddle', async (words, why) => {
  const server = createServer((socket) => void socket.on('error', () => undefined).end(words));
  const port = await listening(server);
  try {
    await expect(ask(`redis://127.0.0.1:${port}`)).rejects.toThrow(`127.0.0.1:${port}: ${why}`);
  } finally {
    server.close();
  }
});
