// A cluster while it is planned: shards whose members and masters can be exchanged, and how far a shard is from being safe.
// Boundary: an estimate that guides the search. judge.ts has the last word on every plan.
import { canTakeOver, minReplicasOf } from '../verdict/layout';
import type { Layout } from '../verdict/layout';
import type { Model } from '../verdict/model';
import type { Domains, FailureDomain } from './domains';

export interface DraftNode {
  readonly name: string;
  /** The node's domains whose loss the plan must survive, the smallest first. */
  readonly domains: readonly FailureDomain[];
  /** The largest of them. */
  readonly top: FailureDomain | undefined;
  readonly minReplicas: number;
  readonly canTakeOver: boolean;
}

export interface DraftShard {
  master: DraftNode;
  replicas: readonly DraftNode[];
}

export interface FixDraft {
  readonly shards: readonly DraftShard[];
  /** Masters without slots, and their replicas. */
  readonly idle: Set<DraftNode>;
  /** The most masters that may be lost at once. */
  readonly mostMasters: number;
  /** 0 if the shard takes writes after the loss of any one domain. */
  readonly risk: (master: DraftNode, replicas: readonly DraftNode[]) => number;
}

/** Servers that are dead, not in sync or out of memory are neither moved, nor promoted, nor relied on. */
export const unusableIn = ({ dead, unsynced, stuck, refusing }: Layout): ReadonlySet<string> =>
  new Set([...dead, ...unsynced, ...stuck, ...refusing.map(({ name }) => name)]);

/** How many servers a shard lacks after the loss of a domain. */
export function shortfall({ master, replicas }: DraftShard, domain: FailureDomain): number {
  const left = [master, ...replicas].filter(({ domains }) => !domains.includes(domain));
  const next = left[0] === master ? [master] : left;
  return Math.max(0, Math.max(0, ...next.map(({ minReplicas }) => minReplicas)) + 1 - left.length);
}

/** The loss of one server is the likeliest, so it is never traded for that of a host or a zone. */
const weights = { server: 1_000_000, host: 1000, zone: 1 };
export const WRITES_STOP = 1e12;

export function draftOf(
  { topology }: Model,
  layout: Layout,
  { all, around }: Domains,
  guarded: ReadonlySet<FailureDomain>,
): FixDraft {
  const { config, serving, voters, need } = layout;
  const unusable = unusableIn(layout);
  const nodes = new Map<string, DraftNode>();
  for (const server of config.servers) {
    const domains = (around.get(server.name) ?? []).filter((domain) => guarded.has(domain));
    if (unusable.has(server.name)) continue;
    nodes.set(server.name, {
      name: server.name,
      domains,
      top: domains.at(-1),
      minReplicas: minReplicasOf(server, config),
      canTakeOver: canTakeOver(server, config),
    });
  }
  const replicasOf = (master: string): readonly DraftNode[] =>
    (layout.replicas.get(master) ?? []).flatMap(({ name }) => nodes.get(name) ?? []);
  const shards = [...serving.keys()].flatMap((name) => {
    const master = nodes.get(name);
    return master ? [{ master, replicas: replicasOf(name) }] : [];
  });
  // A replica of an unknown or dead master may have the only copy of its data, so it stays.
  const idle = topology.servers
    .filter(({ name, role, slots }) => role === 'master' && slots.length === 0 && nodes.has(name))
    .filter(({ name }) => !serving.has(name) && !layout.masterOf.has(name)) // a plan may have given it a place
    .flatMap(({ name }) => [...replicasOf(name), ...[nodes.get(name) ?? []].flat()]);
  return { shards, idle: new Set(idle), mostMasters: voters.size - need, risk: riskWith(all.length) };
}

/** The weighted sum of all shortfalls. It is asked a million times for a large cluster, so it counts in one array. */
function riskWith(domainCount: number): FixDraft['risk'] {
  const counts = new Int32Array(domainCount);
  return (master, replicas) => {
    let sum = replicas.length < master.minReplicas ? WRITES_STOP : 0;
    let ofSuccessor = 0;
    for (const { index } of master.domains) counts[index] = 1;
    for (const { domains, minReplicas } of replicas) {
      ofSuccessor = Math.max(ofSuccessor, minReplicas);
      for (const { index } of domains) counts[index] = (counts[index] ?? 0) + 1;
    }
    const add = ({ domains }: DraftNode, needed: number): void => {
      for (const { index, of } of domains) {
        const lost = counts[index] ?? 0;
        if (lost > 0) sum += weights[of] * Math.max(0, needed + lost - replicas.length);
        counts[index] = 0;
      }
    };
    add(master, ofSuccessor);
    for (const replica of replicas) add(replica, master.minReplicas);
    return sum;
  };
}

export const without = (nodes: readonly DraftNode[], node: DraftNode): readonly DraftNode[] =>
  nodes.filter((one) => one !== node);

/** `from` is null for an idle server. */
export function move({ idle }: FixDraft, node: DraftNode, from: DraftShard | null, to: DraftShard): void {
  if (from) from.replicas = without(from.replicas, node);
  else idle.delete(node);
  to.replicas = [...to.replicas, node];
}

export function promote(shard: DraftShard, replica: DraftNode): void {
  shard.replicas = [...without(shard.replicas, replica), shard.master];
  shard.master = replica;
}

/** What it costs a shard to give this replica away. */
export const harmOf = ({ risk }: FixDraft, shard: DraftShard | null, replica: DraftNode): number =>
  shard ? risk(shard.master, without(shard.replicas, replica)) - risk(shard.master, shard.replicas) : 0;
