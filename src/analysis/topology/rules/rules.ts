// What every rule asks of a deployment: who votes, who copies whom, and how a command reaches all servers.
// Boundary: reads a topology. The rules themselves are in the other rules*.ts.
import type { Finding, Step } from '../findingsData';
import type { Range, Server, SourceName, Topology } from '../topology';
import type { Zones } from '../zones';

export type Rule = (topology: Topology, zones: Zones) => readonly Finding[];

export const majority = (all: number): number => Math.floor(all / 2) + 1;
export const namesOf = (servers: readonly Server[]): readonly string[] => servers.map(({ name }) => name);
export const runs = ({ state }: Server): boolean => state === 'ok';

/** These name all servers and slots. Others, such as CLUSTER INFO, only count them. */
const tables: readonly SourceName[] = ['CLUSTER NODES', 'nodes.conf', 'CLUSTER SHARDS', 'CLUSTER SLOTS'];
export const isWholeCluster = ({ deployment, read }: Topology): boolean =>
  deployment === 'cluster' && read.some((source) => tables.includes(source));

/** A master that has no replica in these texts has none. SENTINEL masters alone names no replica. */
export const namesReplicas = (topology: Topology): boolean =>
  isWholeCluster(topology) || topology.read.some((one) => one === 'INFO' || one === 'SENTINEL replicas');

/** Only masters with slots vote, and they count when they have failed, too. */
export const voters = (topology: Topology): readonly Server[] =>
  topology.servers.filter(({ role, slots }) => role === 'master' && slots.length > 0);

/** Whether enough masters run to declare another one failed, and to elect its replica. */
export function canElect(topology: Topology): boolean {
  const all = voters(topology);
  return all.filter(runs).length >= majority(all.length);
}

export const replicasOf = (topology: Topology, master: string): readonly Server[] =>
  topology.servers.filter((one) => one.role === 'replica' && one.master === master);

/** Its running replicas, the one with the most data first. */
export const heirsOf = (topology: Topology, master: string): readonly Server[] =>
  replicasOf(topology, master)
    .filter(runs)
    .toSorted((a, b) => (b.offset ?? 0) - (a.offset ?? 0));

/** redis-cli fixes slots only while it reaches every master, also those without slots. */
export const unreachableMasters = ({ servers }: Topology): readonly string[] =>
  namesOf(servers.filter((one) => one.role === 'master' && !runs(one) && one.state !== 'handshake'));

/** `redis-cli --cluster …` asks one server, and finds the others through it. */
export function toCluster(topology: Topology, command: string, ...rest: readonly string[]): readonly Step[] {
  const door = topology.servers.find((one) => runs(one) && one.ip !== '');
  return door
    ? [{ on: null, argv: ['redis-cli', '--cluster', command, `${door.ip}:${door.port}`, ...rest] }]
    : [];
}

/** The same setting on every server. */
export function configure(topology: Topology, name: string, value: string): readonly Step[] {
  const argv = ['CONFIG', 'SET', name, value];
  return topology.deployment === 'cluster'
    ? toCluster(topology, 'call', ...argv)
    : topology.servers.filter(runs).map((one) => ({ on: one.name, argv }));
}

/** Slots in order, as ranges. */
export function rangesOf(slots: readonly number[]): readonly Range[] {
  const ranges: [number, number][] = [];
  for (const slot of [...new Set(slots)].toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last && last[1] === slot - 1) last[1] = slot;
    else ranges.push([slot, slot]);
  }
  return ranges;
}
