// Which nodes can talk over the cluster bus if nothing changes, and what keeps the others apart. Source: SPEC G2, G9, G11, S18.
// Boundary: reads only. It remembers its answers, so it is good for one instant.
import type { SeenNode } from '../checkers/world.ts';
import { parseAddress } from '../cluster/links.ts';
import { addressOf, knows } from '../cluster/table.ts';
import { isCut, pathBetween } from '../kernel/paths.ts';
import type { Path } from '../kernel/paths.ts';
import { listenerAt } from '../kernel/state.ts';
import type { RunState } from '../kernel/state.ts';
import type { Cut } from '../survey/view.ts';

/** What keeps two nodes from talking. Over a `slowLink`, some packets may still arrive in time. */
export type Barrier = 'stopped' | 'unknown' | 'cut' | 'newAddress' | 'slowLink';

/** A function that says why the first node would get no answer from the second, or returns null. */
export type Bus = (a: SeenNode, b: SeenNode) => Barrier | null;

export const nodeTimeoutUs = ({ server }: SeenNode): number =>
  server.parameters['cluster-node-timeout'] * 1000;

/** The share of lost packets from which retransmissions may take longer than a node waits. */
const HEAVY_LOSS = 0.2;

const MAX_CUTS = 31;

/**
 * Returns a test of whether a cut separates two nodes. It uses a bit for each cut, so a partition of 1,000
 * nodes needs no look-up for each pair.
 */
function severedIn(run: RunState, cuts: readonly Cut[]): (a: SeenNode, b: SeenNode) => boolean {
  const { paths, processes } = run;
  if (cuts.length === 0) return () => false;
  if (cuts.length > MAX_CUTS)
    return (a, b) => isCut(paths, a.index, b.index) || isCut(paths, b.index, a.index);
  const bitsOf = (side: 'from' | 'to'): number[] => {
    const sides = cuts.map((cut) => new Set(cut[side]));
    return processes.map(({ name }) =>
      sides.reduce((bits, names, i) => (names.has(name) ? bits | (1 << i) : bits), 0),
    );
  };
  const from = bitsOf('from');
  const to = bitsOf('to');
  return ({ index: a }, { index: b }) =>
    (((from[a] ?? 0) & (to[b] ?? 0)) | ((from[b] ?? 0) & (to[a] ?? 0))) !== 0;
}

export function busOf(run: RunState, nodes: readonly SeenNode[], cuts: readonly Cut[]): Bus {
  const { paths } = run;
  const listeners = new Map<number, number>();
  const guides = new Map<SeenNode, readonly SeenNode[]>();
  const isSevered = severedIn(run, cuts);

  function hasAddress({ cluster: { table } }: SeenNode, peer: SeenNode): boolean {
    if (!knows(table, peer.cluster.id)) return false;
    const address = addressOf(table, peer.cluster.id);
    if (address === peer.cluster.address) return true;
    let listener = listeners.get(address);
    if (listener === undefined) {
      const { ip, cport } = parseAddress(run.texts[address] ?? '');
      listeners.set(address, (listener = listenerAt(run, { ip, port: cport })));
    }
    return listener === peer.index;
  }
  const canFind = (a: SeenNode, b: SeenNode): boolean => hasAddress(a, b) || hasAddress(b, a);

  /** Returns the running nodes that know or will learn this node's address, and can pass it on by gossip. */
  function guidesOf(node: SeenNode): readonly SeenNode[] {
    const found =
      guides.get(node) ??
      nodes.filter(
        (one) => one !== node && one.status === 'up' && canFind(node, one) && !isSevered(node, one),
      );
    guides.set(node, found);
    return found;
  }

  const isSlow = ({ latency, jitter, loss }: Path, node: SeenNode): boolean =>
    loss >= HEAVY_LOSS || 4 * (latency + jitter) >= nodeTimeoutUs(node);
  const isFast = paths.special.size === 0 && !nodes.some((node) => isSlow(paths.usual, node));
  // Nodes share their lists of members and addresses until one of them learns something else.
  const [first] = nodes;
  const isSettled = nodes.every(
    (node) =>
      node.cluster.table.members === first?.cluster.table.members &&
      node.cluster.table.addresses === first.cluster.table.addresses &&
      hasAddress(first, node),
  );

  return (a, b) => {
    if (a.status !== 'up' || b.status !== 'up') return 'stopped';
    if (a === b) return null;
    if (isSevered(a, b)) return 'cut';
    if (isFast && isSettled) return null;
    if (!knows(a.cluster.table, b.cluster.id)) return 'unknown';
    if (!canFind(a, b) && !guidesOf(a).some((guide) => guidesOf(b).includes(guide))) return 'newAddress';
    return !isFast && isSlow(pathBetween(paths, a.index, b.index), a) ? 'slowLink' : null;
  };
}
