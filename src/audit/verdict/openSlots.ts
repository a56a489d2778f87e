// What becomes of a slot that is being moved when one of its two masters is lost. Source: SPEC M3, M8, M9, E1.
// Boundary: judge.ts has decided that each lost master with slots is replaced.
import type { PlacedServer } from '../../engine/servers';
import { canTakeOver, traitsIn } from './layout';
import type { Layout } from './layout';

type Names = ReadonlySet<string>;

/** M8. The replicas that would carry on with the marks of a lost master. Empty if one without them may win. */
function heirsWithMarks({ config, replicas }: Layout, lost: Names, master: string): readonly PlacedServer[] {
  const heirs = (replicas.get(master) ?? []).filter((one) => !lost.has(one.name) && canTakeOver(one, config));
  const keeps = [master, ...heirs.map(({ name }) => name)].every(
    (name) => traitsIn(config, name).replicatesOpenSlots,
  );
  return keeps ? heirs : [];
}

/** `other` goes on waiting for `gone`. */
export function stuckMoveIn(layout: Layout, lost: Names, canElect: boolean) {
  const { config, moves, serving } = layout;
  const follows = (name: string): boolean => traitsIn(config, name).replicatesOpenSlots;
  const isCarriedOn = (name: string): boolean => canElect && heirsWithMarks(layout, lost, name).length > 0;
  return moves.flatMap(({ slot, from, to, isMigrating }) => {
    // A target that misses the failover refuses requests, but none come to one without slots.
    if (!lost.has(to))
      return lost.has(from) && serving.has(to) && config['cluster-require-full-coverage'] && !follows(to)
        ? { slot, gone: from, other: to }
        : [];
    const isSentOn = isMigrating && (!lost.has(from) || isCarriedOn(from));
    const other = lost.has(from) ? (heirsWithMarks(layout, lost, from)[0]?.name ?? from) : from;
    return isSentOn && !(follows(from) && isCarriedOn(to)) ? { slot, gone: to, other } : [];
  })[0];
}

/** Lost masters without slots to which keys have moved. Without a stuck move, a replica takes the place of each. */
export const lostTargetsIn = ({ config, moves, serving }: Layout, lost: Names): readonly string[] => [
  ...new Set(
    moves.flatMap(({ from, to, isMigrating }) =>
      isMigrating && lost.has(to) && !serving.has(to) && traitsIn(config, from).replicatesOpenSlots ? to : [],
    ),
  ),
];
