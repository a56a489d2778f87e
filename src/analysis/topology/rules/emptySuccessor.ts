// A master without keys, while a stopped server may have them: an empty replica may have taken over (R27).
// Boundary: the texts cannot tell that from a shard that never had keys, so the finding says both.
import type { Finding, FindingType } from '../findingsData';
import { namesOf } from './rules';
import type { Facts, Rule } from './rules';

/** Clients write to it at once, so a few keys count as none if half of the other masters have so many times more for each slot. */
const FEW = 20;

function isEmptied({ layout, reported }: Facts, master: string): boolean {
  const density = (name: string): number | undefined => {
    const { usage, slots = [] } = reported.get(name) ?? {};
    const width = slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);
    return usage?.keys === undefined ? undefined : usage.keys / Math.max(width, 1);
  };
  const own = density(master);
  const others = [...layout.serving.keys()].flatMap((name) => (name === master ? [] : (density(name) ?? [])));
  if (own === undefined) return false;
  return others.length === 0
    ? own === 0
    : others.filter((other) => own * FEW < other).length * 2 >= others.length;
}

/** Its own dead replicas, and in a cluster the dead masters without slots that are older than it. */
function stoppedBeside({ model, layout, reported, runs }: Facts, master: string): readonly string[] {
  const epoch = reported.get(master)?.epoch ?? Infinity;
  return namesOf(model.config.servers).filter((name) => {
    const server = reported.get(name);
    if (!server || runs(name) || layout.serving.has(name)) return false;
    return layout.masterOf.has(name) ? layout.masterOf.get(name) === master : (server.epoch ?? 0) < epoch;
  });
}

export const emptySuccessors: Rule = (facts) =>
  [...facts.layout.serving.keys()].flatMap((master): readonly Finding[] => {
    const stopped = facts.runs(master) && isEmptied(facts, master) ? stoppedBeside(facts, master) : [];
    const { isCluster } = facts;
    return stopped.length === 0
      ? []
      : [{ type: 'emptySuccessor', severity: 'risk', master, stopped, isCluster, mend: [] }];
  });

/** Their remedies start a stopped server, or restart the master. */
const starting: ReadonlySet<FindingType> = new Set<FindingType>([
  'noReplica',
  'replicaDown',
  'emptyMaster',
  'cannotCopy',
  'fewerThanMinReplicas',
  'noSpareReplica',
]);

export const afterEmptySuccessor = (found: readonly Finding[]): readonly Finding[] =>
  found.some(({ type }) => type === 'emptySuccessor')
    ? found.map((one) => (starting.has(one.type) ? { ...one, mend: [], awaitsLastCopy: true } : one))
    : found;
