// Which further servers a live audit asks.
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import type { Connection } from './connection';
import { askOrphans } from './replicas';
import { bulk } from './testdata/server';

test('only the replica of a dead master is asked, and not from behind a tunnel', async () => {
  const replica = createServer((socket) => socket.on('data', () => socket.write(bulk('role:slave'))));
  await once(replica.listen(0, '127.0.0.1'), 'listening');
  const { port } = replica.address() as AddressInfo;
  const [a, b, c] = ['a', 'b', 'c'].map((digit) => digit.repeat(40));
  const ask = (flags: string, dialledPort: number) => {
    const nodes = `${a} 127.0.0.1:7000@17000 ${flags} - 0 0 1 connected 0-100
${b} 127.0.0.1:7001@17001 myself,master - 0 0 2 connected 101-16383
${c} 127.0.0.1:${port}@17002 slave ${a} 0 0 1 connected`;
    const place = {
      host: '127.0.0.1',
      port: dialledPort,
      user: null,
      password: null,
      tls: null,
      master: null,
    };
    return askOrphans(nodes, { ip: place.host, port: dialledPort } as Connection, place);
  };
  try {
    expect(await ask('master,fail?', 7001)).toEqual([`127.0.0.1:${port}> INFO\nrole:slave`]);
    expect(await ask('master', 7001)).toEqual([]);
    expect(await ask('master,fail', 9001)).toEqual([]);
  } finally {
    replica.close();
  }
  expect(await ask('master,fail', 7001)).toEqual([]);
});
