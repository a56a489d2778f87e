// The servers of a compose.yaml, started with its settings and put together by its lines, are those of the simulation.
// Boundary: needs redis-server 7.0 and redis-cli. All servers share one address on loopback; Docker itself is not needed.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { create } from '../../src/engine';
import type { Instant } from '../../src/engine';
import type { Config } from '../../src/engine/config';
import { composeOf } from '../../src/export/compose';
import { sentinelsOf, serversOf } from '../../src/export/places';
import type { ServerPlace } from '../../src/export/places';
import type { Reply } from '../../src/runs/rediscli';
import { readTopology } from '../../src/audit/read';
import { isMistake, parseTranscript } from '../../src/runs/transcript';
import { replyOf, until } from './formation';
import { hasRedisCli } from './operator';
import { claimPlace } from './place';
import { createSentinel, createServer, findRedis, kill, start, writeDirectives } from './server';
import type { Server } from './server';
import { withRedis } from './needs';

const program = hasRedisCli() ? findRedis() : null;
const PATIENCE_MS = 60_000;

function worldOf(...lines: readonly string[]): Config {
  const script = parseTranscript(lines.join('\n'));
  if (isMistake(script)) throw new Error(script.message);
  return script.world.config;
}

/** Starts the servers, runs the lines in a shell, and then asks. */
async function atHome(config: Config, use: (servers: readonly Server[]) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'hashslot-home-'));
  const { ip, release } = await claimPlace();
  const site = ({ name, port }: ServerPlace) => ({
    ip,
    port,
    program: program ?? '',
    folder: join(folder, name),
  });
  const here = { bind: ip, 'bind-source-addr': ip, logfile: 'log' };
  const linesOf = ({ directives }: ServerPlace) => Object.entries({ ...directives, ...here });
  const servers = serversOf(config).map((place) => {
    const server = createServer(site(place), null);
    writeDirectives(server, new Map(linesOf(place)));
    return server;
  });
  const sentinels = sentinelsOf(config).map((place) =>
    createSentinel(
      site(place),
      linesOf(place).map((line) => line.join(' ')),
    ),
  );
  const all = [...servers, ...sentinels];
  try {
    await Promise.all(all.map(start));
    const script = composeOf(config)
      .steps.join('\n')
      .replaceAll(/10\.177\.\d+\.\d+/g, ip);
    const { stdout } = await promisify(execFile)('bash', ['-c', script], { timeout: PATIENCE_MS });
    expect(stdout.trim().split(/\s*\n/)).toContain('OK');
    await use(all);
  } finally {
    await Promise.all(all.map(kill));
    release();
    rmSync(folder, { recursive: true, force: true });
  }
}

function simulated(config: Config, id: string, ...argv: readonly string[]): Reply | null {
  let heard: Reply | null = null;
  const note = (said: { type: string; reply?: Reply }) => {
    if (said.type === 'reply') heard = said.reply ?? null;
  };
  const simulation = create(config, 1, { listener: { note } });
  simulation.act({ type: 'command', id, argv });
  simulation.runUntil(1_000_000 as Instant);
  return heard;
}

/** Each server by its place in the list: what it copies, its slots and its epoch. */
function rolesIn(reply: Reply | null, firstPort: number) {
  const topology = readTopology(reply?.type === 'bulk' ? (reply.value ?? '') : '');
  if ('why' in topology) return topology.why;
  const numbers = new Map(topology.servers.map(({ name, port }) => [name, port - firstPort]));
  return topology.servers
    .map(({ name, master, slots, epoch }) => ({
      server: numbers.get(name),
      copies: numbers.get(master ?? ''),
      slots,
      epoch,
    }))
    .toSorted((a, b) => (a.server ?? 0) - (b.server ?? 0));
}

withRedis.test('a cluster has the same masters, replicas, slots and epochs', async () => {
  const config = worldOf(
    'cluster cluster-node-timeout=3s cluster-require-full-coverage=no',
    'server a epoch=7 slots=0-99,200-5460,16000',
    'server b epoch=2 slots=5461-15000',
    'server empty epoch=3',
    'server a1 master=a epoch=7',
    'server a2 master=a epoch=7 replica-priority=5',
    'server b1 master=b epoch=2',
  );
  await atHome(config, async ([first, , , replica]) => {
    if (!first || !replica) throw new Error('no server');
    // Else nobody could take over.
    expect(JSON.stringify(await replyOf(replica, 'INFO', 'replication'))).toContain('master_link_status:up');
    const wanted = rolesIn(simulated(config, 'a', 'CLUSTER', 'NODES'), 7000);
    const real = async () => rolesIn(await replyOf(first, 'CLUSTER', 'NODES'), 7101);
    expect(wanted).toHaveLength(6);
    await until('the roles', async () => JSON.stringify(await real()) === JSON.stringify(wanted)).catch(
      () => undefined, // the comparison says more
    );
    expect(await real()).toEqual(wanted);
    // Only what is published there can be reached from the host.
    const sent = async () => JSON.stringify(await replyOf(first, 'GET', 'foo'));
    await until('a redirect', async () => (await sent()).includes('MOVED 12182 127.0.0.1:7102'));
  });
});

const told = [
  'quorum',
  'down-after-milliseconds',
  'failover-timeout',
  'parallel-syncs',
  'num-slaves',
  'num-other-sentinels',
];

/** Names and values in turn. */
function watchIn(reply: Reply | null): readonly (string | null)[] {
  const words = reply?.type === 'array' ? (reply.items ?? []) : [];
  const texts = words.map((word) => (word.type === 'bulk' ? word.value : null));
  return told.map((name) => texts[texts.indexOf(name) + 1] ?? null);
}

withRedis.test('sentinels watch the same master with the same settings', async () => {
  const config = worldOf(
    'sentinel replicas=2 sentinels=3 quorum=3 down-after-milliseconds=7s failover-timeout=90s',
  );
  await atHome(config, async (all) => {
    const sentinel = all.at(-1);
    if (!sentinel) throw new Error('no sentinel');
    const ask = ['SENTINEL', 'MASTER', 'mymaster'] as const;
    const wanted = watchIn(simulated(config, 's3', ...ask));
    expect(wanted).toEqual(['3', '7000', '90000', '1', '2', '2']);
    const real = async () => watchIn(await replyOf(sentinel, ...ask));
    await until('the sentinels', async () => String(await real()) === String(wanted)).catch(() => undefined);
    expect(await real()).toEqual(wanted);
  });
});
