// Rules about redis.conf: settings that turn a small fault into a large one. Only parameters that were reported are judged.
// Source: redis.conf and cluster.c of 7.0.15. The settings of one server are taken for those of all.
import { configure, heirsOf, namesReplicas, runs } from './rules';
import type { Rule } from './rules';
import type { Topology } from '../topology';

/** By its name since Redis 5, or by the older one. */
const settingOf = ({ settings }: Topology, name: string): string | null =>
  settings[name] ?? settings[name.replace('replica', 'slave')] ?? null;

function numberOf(topology: Topology, name: string): number | null {
  const text = settingOf(topology, name);
  return text !== null && /^\d+$/.test(text) ? Number(text) : null;
}

const isYes = (topology: Topology, name: string): boolean =>
  topology.deployment === 'cluster' && settingOf(topology, name) === 'yes';

/** Writes are refused now, or after the loss of any one server of a shard. */
export const fewerThanMinReplicas: Rule = (topology) => {
  const name = 'min-replicas-to-write';
  const needed = numberOf(topology, name) ?? 0;
  if (!namesReplicas(topology) || numberOf(topology, 'min-replicas-max-lag') === 0) return [];
  const shards = topology.servers
    .filter((one) => one.role === 'master' && runs(one))
    .filter((one) => topology.deployment !== 'cluster' || one.slots.length > 0)
    .map((one) => ({ name: one.name, running: heirsOf(topology, one.name).length }));
  const short = shards.filter(({ running }) => running < needed);
  if (short.length === 0) {
    const masters = shards.filter(({ running }) => running === needed).map((one) => one.name);
    if (needed === 0 || masters.length === 0) return [];
    return [
      {
        type: 'noSpareReplica',
        severity: 'risk',
        masters,
        needed,
        mend: configure(topology, name, String(needed - 1)),
      },
    ];
  }
  const running = Math.min(...short.map((one) => one.running));
  const masters = short.map((one) => one.name);
  const mend = configure(topology, name, String(running));
  return [{ type: 'fewerThanMinReplicas', severity: 'down', masters, needed, running, mend }];
};

export const noPersistence: Rule = (topology) => {
  const isKept = settingOf(topology, 'appendonly') !== 'no' || settingOf(topology, 'save') !== '';
  if (isKept) return [];
  return [{ type: 'noPersistence', severity: 'risk', mend: configure(topology, 'appendonly', 'yes') }];
};

export const noFailover: Rule = (topology) => {
  const name = 'cluster-replica-no-failover';
  if (!isYes(topology, name)) return [];
  return [{ type: 'noFailover', severity: 'risk', mend: configure(topology, name, 'no') }];
};

const shortestTimeoutMs = 1000; // A slow command, a fork or a pause of the machine easily takes that long.
const defaultTimeoutMs = 15_000;

export const nodeTimeout: Rule = (topology) => {
  const name = 'cluster-node-timeout';
  const ms = numberOf(topology, name);
  if (topology.deployment !== 'cluster' || ms === null || ms >= shortestTimeoutMs) return [];
  const mend = configure(topology, name, String(defaultTimeoutMs));
  return [{ type: 'nodeTimeout', severity: 'risk', ms, mend }];
};

/**
 * A replica asks for votes about a node timeout and a half after its master's death, and again four node timeouts later.
 * Its data must still count as young enough then. One node timeout is not counted.
 */
export const validityFactor: Rule = (topology) => {
  const name = 'cluster-replica-validity-factor';
  const factor = numberOf(topology, name);
  if (topology.deployment !== 'cluster' || factor === null) return [];
  const timeoutMs = numberOf(topology, 'cluster-node-timeout') ?? defaultTimeoutMs;
  const pingMs = 1000 * (numberOf(topology, 'repl-ping-replica-period') ?? 10);
  const ageMs = factor === 0 ? null : pingMs + (factor + 1) * timeoutMs;
  if (ageMs !== null && ageMs >= 6 * timeoutMs) return [];
  const mend = configure(topology, name, '10');
  return [{ type: 'validityFactor', severity: ageMs === null ? 'hint' : 'risk', factor, ageMs, mend }];
};

export const fullCoverage: Rule = (topology) => {
  const name = 'cluster-require-full-coverage';
  if (!isYes(topology, name)) return [];
  return [{ type: 'fullCoverage', severity: 'hint', mend: configure(topology, name, 'no') }];
};

export const readsWhenDown: Rule = (topology) => {
  const name = 'cluster-allow-reads-when-down';
  if (!isYes(topology, name)) return [];
  return [{ type: 'readsWhenDown', severity: 'hint', mend: configure(topology, name, 'no') }];
};
