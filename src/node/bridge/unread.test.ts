// [C82] How a kill ends a connection. e2e/redis/killed.long.test.ts holds a real server to the same table.
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import type { Duration } from '../../engine/record';
import type { Bridge } from './bridge';
import { openBridge } from './open';
import { endAfter, kills } from './testdata/kills';
import type { Victim } from './testdata/kills';

async function victim(): Promise<Victim & { readonly bridge: Bridge }> {
  const bridge = await openBridge(
    { deployment: 'standalone', port: 0, 'enable-debug-command': 'yes' },
    () => null,
  );
  onTestFinished(() => bridge.close());
  return {
    bridge,
    port: bridge.config.servers[0]?.port ?? 0,
    signal: (type) => void bridge.act({ type, id: 'n1' }),
  };
}

test.each(kills)('[C82] a kill after %j: %s', async (steps, end) => {
  expect(await endAfter(await victim(), steps)).toBe(end);
});

test('[C82] a command that is sent in the same turn as the kill is unread', async () => {
  const server = await victim();
  const socket = connect(server.port, '127.0.0.1');
  socket.write('PING\r\n');
  await once(socket, 'data');
  socket.write('PING\r\n');
  server.signal('kill');
  await expect(once(socket, 'close')).rejects.toMatchObject({ code: 'ECONNRESET' });
});

test('[C82] so is one that is under way when its server freezes', async () => {
  const { port, signal, bridge } = await victim();
  const socket = connect(port, '127.0.0.1');
  socket.write('PING\r\n');
  await once(socket, 'data');
  bridge.act({ type: 'link', from: 'clients', to: 'n1', latency: 1_000_000 as Duration });
  socket.write('PING\r\n');
  await bridge.skip(1000);
  signal('freeze');
  await bridge.skip(2_000_000);
  signal('kill');
  await expect(once(socket, 'close')).rejects.toMatchObject({ code: 'ECONNRESET' });
});

test('[C82] a reply that has left before the kill arrives, and a write without one is not acknowledged', async () => {
  const { port, signal, bridge } = await victim();
  const socket = connect(port, '127.0.0.1');
  socket.write('MULTI\r\nSET a b\r\nDEBUG SLEEP 60\r\n');
  await sleep(50);
  socket.resume();
  await sleep(50);
  let said = '';
  socket.on('data', (bytes) => (said += String(bytes)));
  bridge.act({ type: 'link', from: 'n1', to: 'clients', latency: 200_000 as Duration });
  socket.write('PING\r\nEXEC\r\n');
  await sleep(300);
  signal('kill');
  await once(socket, 'close');
  await bridge.skip(61_000_000);
  expect([said, bridge.survey().totals.writesAcknowledged]).toEqual(['+QUEUED\r\n', 0]);
});
