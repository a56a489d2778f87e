// Deals the replicas of a design to its masters. Pure.
import { countEach } from '../runs/lists.ts';
import { hasSlots, piecesWith } from './design.ts';
import type { Design, Piece } from './design.ts';

/**
 * Returns the name of each replica's master. Replicas without a chosen one are dealt evenly, and to a master in
 * another zone where that is possible. A spare gets none. It is empty without a master.
 */
export function mastersOf(design: Pick<Design, 'pieces' | 'zones'>): ReadonlyMap<string, string> {
  const { zones } = design;
  const all = piecesWith(design, 'master');
  const masters = all.some(hasSlots) ? all.filter(hasSlots) : all;
  const replicas = piecesWith(design, 'replica');
  const chosen = replicas.flatMap(({ name, master }) => (master ? [[name, master] as const] : []));
  const counts = countEach(chosen.map(([, master]) => master));
  /** A master in the zone before the replica's is the best, as with `zones=3`, and one in its own zone the worst. */
  const distance = (replica: Piece, master: Piece): number =>
    (zones.indexOf(replica.zone) - zones.indexOf(master.zone) + zones.length - 1) % zones.length;
  const pairs = replicas
    .filter(({ master }) => !master && masters.length > 0)
    .map((replica) => {
      const cost = (one: Piece): number =>
        (counts.get(one.name) ?? 0) * zones.length + distance(replica, one);
      const master = masters.reduce((best, one) => (cost(one) < cost(best) ? one : best));
      counts.set(master.name, (counts.get(master.name) ?? 0) + 1);
      return { replica, master };
    });
  for (const pair of pairs) {
    const { zone } = pair.replica;
    if (pair.master.zone !== zone) continue;
    const other = pairs.find(({ replica, master }) => replica.zone !== zone && master.zone !== zone);
    if (other) [pair.master, other.master] = [other.master, pair.master];
  }
  return new Map([...chosen, ...pairs.map(({ replica, master }) => [replica.name, master.name] as const)]);
}
