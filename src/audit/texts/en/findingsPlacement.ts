// English: the findings about hosts and zones.
// The data of each finding is described in src/audit/findings/types.ts.
import type { Finding } from '../../findings/findings';
import type { FindingText, PlacementFinding, TextsOf } from '../findings';
import { names } from './fix';
import { count } from '../../../i18n/en/format';

type Of = 'host' | 'zone';

const at = { host: 'on', zone: 'in' };
const byFix =
  'Send these commands of the fix in order, or run its script. A moved replica copies all data anew: let it finish before a failover. Where two replicas change places, send both commands at once, or replica migration may undo the first.';

function samePlace(of: Of, { shards, mend }: Finding<'sameHost' | 'sameZone'>): FindingText {
  const [first] = shards;
  return {
    title:
      first && shards.length === 1
        ? `${first.master} and its ${first.replicas.length === 1 ? 'replica' : 'replicas'} ${names(first.replicas)} are ${at[of]} the same ${of}, ${first.place}`
        : `${names(shards.map(({ master }) => master))} have replicas only ${at[of]} their own ${of}s`,
    cost: `If such a ${of} fails, no replica is left to take over.`,
    rule: `Redis never moves a replica to another master because of its ${of}.`,
    todo:
      mend.length > 0
        ? byFix
        : `Give ${shards.length === 1 ? 'it' : 'each'} a replica ${at[of]} another ${of}.`,
  };
}

const majority = (
  of: Of,
  { place, masters, left, needed, mend }: Finding<'hostMajority' | 'zoneMajority'>,
): FindingText => ({
  title: `${masters.length} of ${masters.length + left} masters are ${at[of]} ${of} ${place}`,
  cost: `If this ${of} fails, the whole cluster stops, even if all masters have replicas elsewhere.`,
  rule: `Failed masters are replaced with the votes of at least ${needed} masters, and the other ${of}s have ${left === 0 ? 'none' : `only ${left}`}.`,
  todo:
    mend.length === 0
      ? `Spread masters and replicas over at least three ${of}s, so that none holds half of the masters.`
      : mend.every(({ argv }) => argv[1] === 'FAILOVER')
        ? `This makes replicas ${at[of]} other ${of}s masters. No write is lost.`
        : byFix,
});

export const placementFindings: TextsOf<PlacementFinding> = {
  sameHost: (finding) => samePlace('host', finding),
  sameZone: (finding) => samePlace('zone', finding),
  hostMajority: (finding) => majority('host', finding),
  zoneMajority: (finding) => majority('zone', finding),
  replicasTogether: ({ of, place, masters, needed, mend }) => ({
    title: `Too many servers of the shard${masters.length === 1 ? '' : 's'} of ${names(masters)} are ${at[of]} ${of} ${place}`,
    cost: `If this ${of} fails, writes there are refused with NOREPLICAS.`,
    rule: `With min-replicas-to-write ${needed}, a master and ${count(needed, 'replica', 'replicas')} must be left.`,
    todo: mend.length > 0 ? byFix : `Add replicas outside this ${of}.`,
  }),
  sentinelsTogether: ({ of, place, master, together, left, needed, mend }) => ({
    title: `${together === 1 ? 'A sentinel is' : `${together} sentinels are`} ${at[of]} ${of} ${place}${master === null ? '' : `, with the master ${master}`}`,
    cost:
      master === null
        ? `While this ${of} is down, a failed master is not replaced.`
        : `If this ${of} fails, the master is not replaced.`,
    rule: `A failover needs ${count(needed, 'sentinel', 'sentinels')}, and the other ${of}s have ${left === 0 ? 'none' : `only ${left}`}.`,
    todo: `${mend.length > 0 ? 'These commands help for now. For good, move' : 'Move'} sentinels, so that enough are left without any one ${of}.`,
  }),
};
