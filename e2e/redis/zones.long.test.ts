// A zone of a real cluster is lost, and comes back as the page had said from its CLUSTER NODES. Boundary: needs redis-server 7.0.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { judge } from '../../src/analysis/study/losses';
import { quantile, summarise } from '../../src/analysis/study/summary';
import { runTrial } from '../../src/analysis/study/trial';
import { readTopology } from '../../src/analysis/topology';
import { worldLike } from '../../src/analysis/topology/world';
import type { Likeness } from '../../src/analysis/topology/world';
import { form, replyOf } from './formation';
import { claimPlace } from './place';
import { findRedis, kill } from './server';
import type { Server } from './server';
import { readSetting } from './setting';
import { endOfLog, linesSince } from './timing/log';
import { prefer } from './timing/prefer';
import { steps, timesOf } from './timing/steps';
import { withRedis } from './needs';

const program = findRedis();
const TIMEOUT_MS = 2000;
const line = `cluster masters=3 replicas=1 cluster-node-timeout=${TIMEOUT_MS}ms save=no appendonly=no`;
const CLUSTERS = 7;
const SEEDS = 200;
const PATIENCE_MS = 20_000;

/** Three zones: the replica of each master is in the next one. The second zone has n2, and n4, the replica of n1. */
const zone = [1, 3];

/** What the page makes of the cluster's own words, and the servers of the zone by its names. */
async function likenessOf(
  servers: readonly Server[],
): Promise<Likeness & { readonly lost: readonly string[] }> {
  const [first] = servers;
  const reply = first && (await replyOf(first, 'CLUSTER', 'NODES'));
  const topology = readTopology(reply?.type === 'bulk' ? (reply.value ?? '') : '');
  if ('why' in topology) throw new Error(topology.why);
  const settings = { 'cluster-node-timeout': String(TIMEOUT_MS) };
  const likeness = worldLike({ ...topology, settings }, {}, 0);
  if ('field' in likeness) throw new Error(likeness.value);
  const ports = zone.map((index) => servers[index]?.port);
  const lost = likeness.config.servers.filter(({ port }) => ports.includes(port)).map(({ name }) => name);
  return { ...likeness, lost };
}

/** Milliseconds from the loss until the replica of the lost master serves its slots. */
async function loseZone(servers: readonly Server[]): Promise<number> {
  const heir = servers[4] as Server;
  const end = endOfLog(heir);
  const began = Date.now();
  await Promise.all(zone.map((index) => kill(servers[index] as Server)));
  for (;;) {
    const [up] = timesOf([linesSince(heir, end)], steps.up);
    if (up !== undefined) return up - began;
    if (Date.now() - began > PATIENCE_MS) throw new Error(`no failover after ${PATIENCE_MS} ms`);
    await sleep(100);
  }
}

/** One cluster, from its first second to its loss. */
async function lived(
  program: string,
  seed: number,
): Promise<{ took: number; likeness: Awaited<ReturnType<typeof likenessOf>> }> {
  const folder = mkdtempSync(join(tmpdir(), 'hashslot-zones-'));
  const place = await claimPlace();
  let servers: Server[] = [];
  try {
    servers = await form(readSetting(`${line} seed=${seed}`), program, folder, place.ip);
    servers.forEach(prefer);
    const likeness = await likenessOf(servers);
    await sleep(1000 + seed * 137); // each loss meets the heartbeats at another phase
    return { took: await loseZone(servers), likeness };
  } finally {
    await Promise.all(servers.map(kill));
    place.release();
    rmSync(folder, { recursive: true, force: true });
  }
}

// The median of seven is outside the range once in two hundred times, even if both sides are alike to the millisecond.
withRedis.test('a real zone is back within the simulated range', { timeout: 120_000, retry: 1 }, async () => {
  const all = await Promise.all(Array.from({ length: CLUSTERS }, (_, i) => lived(program ?? '', i + 1)));
  const { config, lost } = all[0]?.likeness ?? { config: null, lost: [] };
  if (!config) throw new Error('no cluster');
  expect(lost).toHaveLength(2);
  expect(judge(config, new Set(lost)).rule).toBe('open');
  const outcomes = Array.from({ length: SEEDS }, (_, seed) => runTrial({ config, lost }, seed));
  const outage = summarise(outcomes)?.outage;
  const median = quantile(
    all.map(({ took }) => took).toSorted((a, b) => a - b),
    0.5,
  );
  expect(median).toBeGreaterThanOrEqual((outage?.low ?? Infinity) / 1000);
  expect(median).toBeLessThanOrEqual((outage?.high ?? 0) / 1000);
});
