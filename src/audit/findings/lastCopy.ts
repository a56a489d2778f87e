// Which findings and remedies still hold while replicas have the last copy of the data.
// Boundary: read/servers/lastCopy.ts finds these replicas. A remedy waits unless it is known to leave them and their link alone.
import type { Finding, FindingType } from './types';
import type { Symptom } from '../read/symptomTypes';
import type { RuleFacts } from './rules';

/** The remedies of these findings only look, or concern sentinels or other shards: the shard of the last copy has a running master and replica. */
const harmless: ReadonlySet<FindingType> = new Set<FindingType>([
  'emptyReplica',
  'failedMaster',
  'lostAddress',
  'podDown',
  'suspected',
  'unconnected',
  'handshake',
  'slotMigration',
  'managed',
  'quorum',
  'fewSentinels',
  'noSentinels',
  'eviction',
]);

/** The findings other than the warning itself. Those that say how to repair the link of these replicas are left out. */
export function besideLastCopy(
  found: readonly Finding[],
  warning: Symptom,
  { layout: { masterOf } }: RuleFacts,
): readonly Finding[] {
  const holders = warning.name.split(', ');
  const emptied = new Set(holders.map((name) => masterOf.get(name)));
  const isElsewhere = (name: string): boolean => !emptied.has(masterOf.get(name) ?? name);
  const isSafe = (one: Finding): boolean => {
    // A replica that starts would copy the empty master, too.
    if (one.type === 'replicaDown') return one.replicas.every(isElsewhere);
    // The promotion needs a priority above 0, and an empty replica must keep its 0.
    if (one.type === 'priorityZero') return one.replicas.every((name) => holders.includes(name));
    if (one.type === 'noReplica' || one.type === 'sentinelDown') return one.commands.length === 0;
    return one.type === 'unexplained' ? one.symptom.kind === 'noQuorum' : harmless.has(one.type);
  };
  return found.flatMap((one): readonly Finding[] => {
    if ('symptom' in one && one.symptom === warning) return [];
    if (one.type === 'cannotCopy' && !one.servers.every(isElsewhere)) return [];
    if (one.type !== 'unsynced') return [isSafe(one) ? one : { ...one, commands: [], awaitsLastCopy: true }];
    const replicas = one.replicas.filter(isElsewhere);
    const masters = one.masters.filter(isElsewhere);
    return replicas.length > 0 ? [{ ...one, replicas, masters }] : [];
  });
}
