// `hashslot audit redis://…` asks real servers: a cluster, a user with few rights, a sentinel, and TLS with a client certificate.
// Boundary: an address of loopback of its own. The certificates are made here, with openssl.
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Report } from '../../src/audit/cli/report.ts';
import { hashslot, tempFolder } from '../../src/node/cli/testdata/program.ts';
import { needing, withRedis } from './needs.ts';
import { claimPlace } from './place.ts';
import type { LoopbackPlace } from './place.ts';
import { createSentinel, createServer, findRedis, kill, start, writeDirectives } from './server.ts';
import type { Server } from './server.ts';

const folder = tempFolder();
const servers: Server[] = [];
const clients: Redis[] = [];
const PATIENT = { timeout: 30_000 };
let place: LoopbackPlace;

const addressAt = (port: number) => ({
  ip: place.ip,
  port,
  folder: join(folder, String(port)),
  program: findRedis() ?? '',
});

async function started(server: Server): Promise<Redis> {
  servers.push(server);
  await start(server);
  const client = new Redis({ host: server.ip, port: server.port, lazyConnect: true });
  clients.push(client);
  return client;
}

function serverAt(port: number, directives: Readonly<Record<string, string>>): Promise<Redis> {
  const server = createServer(addressAt(port), null);
  const usual = { bind: place.ip, 'bind-source-addr': place.ip, port: String(port), 'protected-mode': 'no' };
  writeDirectives(
    server,
    new Map(Object.entries({ ...usual, 'repl-diskless-sync-delay': '0', ...directives })),
  );
  return started(server);
}

const run = (...words: string[]) => hashslot(['audit', ...words, '--json', '--runs', '0'], { cwd: folder });

async function audit(...words: string[]): Promise<Report> {
  const { out, err } = await run(...words);
  if (out === '') throw new Error(err);
  return JSON.parse(out) as Report;
}

const keysOf = ({ assumptions }: Report): readonly string[] => assumptions.map(({ key }) => key);

withRedis.describe('a live server', () => {
  beforeAll(async () => {
    place = await claimPlace();
  });
  afterAll(async () => {
    for (const client of clients) client.disconnect();
    await Promise.all(servers.map(kill));
    place.release();
  });

  test('of a cluster tells its servers and settings, also to the user of the manual, and refuses others some', async () => {
    const settings = { 'cluster-enabled': 'yes', 'cluster-node-timeout': '4321' };
    const [master, replica] = await Promise.all([serverAt(7000, settings), serverAt(7001, settings)]);
    await master.call('CLUSTER', 'ADDSLOTSRANGE', 0, 16_383);
    await master.call('CLUSTER', 'MEET', place.ip, 7001);
    const id = String(await master.call('CLUSTER', 'MYID'));
    await expect.poll(() => replica.call('CLUSTER', 'REPLICATE', id), PATIENT).toBe('OK');
    await expect.poll(() => master.call('CLUSTER', 'NODES'), PATIENT).toContain('slave');
    await expect.poll(() => master.call('CLUSTER', 'INFO'), PATIENT).toContain('cluster_state:ok');
    await expect.poll(() => master.info('replication'), PATIENT).toContain('state=online');
    const manual = readFileSync(new URL('../../docs/reference/audit.md', import.meta.url), 'utf8');
    await master.call('ACL', /(?<=^ACL ).*/m.exec(manual)?.[0].split(' ') ?? []);
    await master.call('CONFIG', 'SET', 'masterauth', 'hidden-word');
    await master.call('ACL', 'SETUSER', 'narrow', 'on', '>PASSWORD', '+cluster|nodes');

    const whole = await audit(`valkey://audit:PASSWORD@${place.ip}:7000`);
    expect(whole).toMatchObject({
      deployment: 'cluster',
      verdict: { type: 'fatal' },
      refused: [],
      unread: [],
    });
    expect(whole.servers.map(({ role, port }) => `${role} ${port}`)).toEqual(['master 7000', 'replica 7001']);
    expect(keysOf(whole).join()).not.toMatch(/cluster-|min-replicas|persistence/);
    expect(JSON.stringify(whole)).not.toMatch(/hidden-word|PASSWORD/);

    const narrow = await audit(`redis://narrow:PASSWORD@${place.ip}:7000`);
    expect(narrow.servers).toEqual(whole.servers);
    expect(narrow.refused).toHaveLength(4);
    expect(keysOf(narrow)).toContain('cluster-node-timeout');
  });

  test('that is a sentinel tells of a replica that may not be promoted', async () => {
    const master = await serverAt(7010, {});
    await serverAt(7011, { replicaof: `${place.ip} 7010`, 'replica-priority': '0' });
    await expect.poll(() => master.info('replication'), PATIENT).toContain('state=online');
    const lines = [`bind ${place.ip}`, 'port 7012', `sentinel monitor shop ${place.ip} 7010 1`];
    const sentinel = await started(createSentinel(addressAt(7012), lines));
    const replicas = async () => String(await sentinel.call('SENTINEL', 'REPLICAS', 'shop'));
    await expect.poll(replicas, PATIENT).toContain('slave-priority,0');

    const report = await audit(`redis://${place.ip}:7012`);
    expect(report.servers.map(({ role, port }) => `${role} ${port}`)).toEqual([
      'master 7010',
      'replica 7011',
      'sentinel 7012',
    ]);
    expect(report).toMatchObject({
      exitCode: 1,
      unread: [],
      verdict: { text: expect.stringContaining('replica-priority 0') },
    });
  });

  needing(spawnSync('openssl', ['version']).status === 0, 'needs openssl').test(
    'that wants a client certificate gets it',
    async () => {
      for (const name of ['server', 'client']) {
        const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=${name}.test -keyout ${name}.key -out ${name}.crt`;
        execFileSync('openssl', request.split(' '), { cwd: folder, stdio: 'ignore' });
      }
      const files = {
        'tls-cert-file': '../server.crt',
        'tls-key-file': '../server.key',
        'tls-ca-cert-file': '../client.crt',
      };
      await serverAt(7020, { ...files, port: '0', 'tls-port': '7020' });
      const url = `valkeys://${place.ip}:7020`;
      const trust = ['--cacert', 'server.crt', '--sni', 'server.test'];

      expect(
        (await audit(url, ...trust, '--cert', 'client.crt', '--key', 'client.key')).servers,
      ).toHaveLength(1);
      for (const [words, advice] of [
        [[url], '--cacert FILE'],
        [[url, '--cacert', 'server.crt'], '--sni NAME'],
        [[url, ...trust], 'with --cert and --key'],
        [[url, ...trust, '--cert', 'client.crt', '--key', 'server.key'], 'a certificate and its key'],
        [[`redis://${place.ip}:7020`], 'add --tls'],
      ] as const)
        expect(await run(...words)).toMatchObject({ code: 2, err: expect.stringContaining(advice) });
    },
  );
});
