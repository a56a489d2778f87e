// Which nodes can talk over the cluster bus if nothing changes, and what keeps the others apart. Source: SPEC G2, G9, G11, S18.
// Boundary: reads only. It remembers its answers, so it is good for one instant.
import type { SeenNode } from '../checkers/world';
import { parseAddress } from '../cluster/links';
import { addressOf, knows } from '../cluster/table';
import { isCut, pathBetween } from '../kernel/paths';
import { listenerAt } from '../kernel/state';
import type { RunState } from '../kernel/state';

/** Over a `slowLink`, some packets may still arrive in time. */
export type Barrier = 'stopped' | 'unknown' | 'cut' | 'newAddress' | 'slowLink';

/** Why the first node would get no answer from the second, or null. */
export type Bus = (a: SeenNode, b: SeenNode) => Barrier | null;

export const nodeTimeoutUs = ({ server }: SeenNode): number =>
  server.parameters['cluster-node-timeout'] * 1000;

/** From this share on, retransmissions may take longer than a node waits. */
const HEAVY_LOSS = 0.2;

export function busOf(run: RunState, nodes: readonly SeenNode[]): Bus {
  const { paths } = run;
  const listeners = new Map<number, number>();
  const guides = new Map<SeenNode, readonly SeenNode[]>();
  const isSevered = (a: SeenNode, b: SeenNode): boolean =>
    isCut(paths, a.index, b.index) || isCut(paths, b.index, a.index);

  function hasAddress({ cluster: { table } }: SeenNode, peer: SeenNode): boolean {
    if (!knows(table, peer.cluster.id)) return false;
    const address = addressOf(table, peer.cluster.id);
    let listener = listeners.get(address);
    if (listener === undefined) {
      const { ip, cport } = parseAddress(run.texts[address] ?? '');
      listeners.set(address, (listener = listenerAt(run, { ip, port: cport })));
    }
    return listener === peer.index;
  }
  const canFind = (a: SeenNode, b: SeenNode): boolean => hasAddress(a, b) || hasAddress(b, a);

  /** The nodes that know or will learn its address, and pass it on. */
  function guidesOf(node: SeenNode): readonly SeenNode[] {
    const found =
      guides.get(node) ??
      nodes.filter(
        (one) => one !== node && one.status === 'up' && canFind(node, one) && !isSevered(node, one),
      );
    guides.set(node, found);
    return found;
  }

  return (a, b) => {
    if (a.status !== 'up' || b.status !== 'up') return 'stopped';
    if (a === b) return null;
    if (isSevered(a, b)) return 'cut';
    if (!knows(a.cluster.table, b.cluster.id)) return 'unknown';
    if (!canFind(a, b) && !guidesOf(a).some((guide) => guidesOf(b).includes(guide))) return 'newAddress';
    const { latency, jitter, loss } = pathBetween(paths, a.index, b.index);
    return loss >= HEAVY_LOSS || 4 * (latency + jitter) >= nodeTimeoutUs(a) ? 'slowLink' : null;
  };
}
