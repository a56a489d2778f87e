// Rules about masters and replicas: each master has a replica that can take its place, and enough masters vote.
// Source: src/engine/SPEC.md (F, E), and cluster.c 7.0.15.
import type { Finding, Step, Unfit } from '../findingsData';
import {
  canElect,
  heirsOf,
  isWholeCluster,
  majority,
  namesOf,
  namesReplicas,
  replicasOf,
  runs,
  voters,
} from './rules';
import type { Rule } from './rules';
import { plan } from './copies';
import type { Server, Topology } from '../topology';
import { zoneOf } from '../zones';
import type { Zones } from '../zones';

/** Masters that should have a replica: in a cluster only those with slots. */
const inUse = (topology: Topology): readonly Server[] =>
  (topology.deployment === 'cluster'
    ? voters(topology)
    : topology.servers.filter((one) => one.role === 'master')
  ).filter(runs);

/** Two masters in one group of servers. A cluster has several by nature. */
const isSplit = (topology: Topology): boolean =>
  topology.deployment !== 'cluster' && inUse(topology).length > 1;

export const twoMasters: Rule = (topology) => {
  const alone = inUse(topology).filter(({ name }) => heirsOf(topology, name).length === 0);
  if (!isSplit(topology) || alone.length === 0) return [];
  const masters = namesOf(inUse(topology));
  return [{ type: 'twoMasters', severity: 'down', masters, alone: namesOf(alone), mend: [] }];
};

export const masterDown: Rule = (topology) => {
  const { servers, deployment, watched } = topology;
  if (deployment === 'cluster' || inUse(topology).length > 0) return [];
  return servers
    .filter((one) => one.role === 'master' && !runs(one))
    .map(({ name }) => {
      const replicas = namesOf(heirsOf(topology, name));
      // Sentinels need no vote for this. Without them, a person must first be sure that the master is dead.
      const mend =
        watched && replicas.length > 0 ? [{ on: null, argv: ['SENTINEL', 'FAILOVER', watched.name] }] : [];
      return { type: 'masterDown', severity: 'down', master: name, replicas, mend };
    });
};

export const noReplica: Rule = (topology, zones) => {
  if (!namesReplicas(topology) || isSplit(topology)) return [];
  const masters = inUse(topology).filter(({ name }) => heirsOf(topology, name).length === 0);
  if (masters.length === 0) return [];
  const mend = plan(topology, zones).orphans;
  const down = masters.flatMap(({ name }) => namesOf(replicasOf(topology, name)));
  const left = masters.filter(({ id }) => !mend.some(({ argv }) => argv.some((one) => one === id)));
  const found = { masters: namesOf(masters), down, left: namesOf(left), mend };
  return [{ type: 'noReplica', severity: 'risk', ...found }];
};

/** One replica in another zone is enough. */
export const sameZone: Rule = (topology, zones) => {
  const shards = inUse(topology).flatMap((master) => {
    const zone = zoneOf(zones, master.name);
    const replicas = heirsOf(topology, master.name);
    const isNear = replicas.length > 0 && replicas.every(({ name }) => zoneOf(zones, name) === zone);
    return zone !== null && isNear ? [{ master: master.name, replicas: namesOf(replicas), zone }] : [];
  });
  if (shards.length === 0) return [];
  return [{ type: 'sameZone', severity: 'risk', shards, mend: plan(topology, zones).zones }];
};

export const fewMasters: Rule = (topology) => {
  const masters = namesOf(voters(topology));
  if (!isWholeCluster(topology) || masters.length === 0 || masters.length > 2) return [];
  return [{ type: 'fewMasters', severity: 'risk', masters, mend: [] }];
};

/** What remains without the zone must be a majority of all, or no failed master of that zone is replaced. */
export const zoneMajority: Rule = (topology, zones) => {
  const all = voters(topology);
  const needed = majority(all.length);
  const places = all.map(({ name }) => zoneOf(zones, name));
  const zone = places.find((one) => one !== null && isHeavy(places, one));
  if (all.length < 3 || zone === undefined || zone === null) return [];
  const masters = namesOf(all.filter(({ name }) => zoneOf(zones, name) === zone));
  const left = all.length - masters.length;
  const mend = canElect(topology) ? spread(topology, zones, zone) : [];
  return [{ type: 'zoneMajority', severity: 'risk', zone, masters, left, needed, mend }];
};

const isHeavy = (places: readonly (string | null)[], zone: string): boolean =>
  places.filter((one) => one !== zone).length < majority(places.length);

/** Failovers to replicas outside the zone, until no zone holds too many. None if that cannot be reached. */
function spread(topology: Topology, zones: Zones, zone: string): readonly Step[] {
  const all = voters(topology);
  const places = all.map(({ name }) => zoneOf(zones, name));
  const steps: Step[] = [];
  for (const [index, master] of all.entries()) {
    if (!isHeavy(places, zone)) break;
    if (places[index] !== zone || !runs(master)) continue;
    const heir = heirsOf(topology, master.name).find((one) => {
      const place = zoneOf(zones, one.name);
      return place !== null && place !== zone && !isHeavy(places.with(index, place), place);
    });
    if (!heir) continue;
    places[index] = zoneOf(zones, heir.name);
    steps.push({ on: heir.name, argv: ['CLUSTER', 'FAILOVER'] });
  }
  return places.some((one) => one !== null && isHeavy(places, one)) ? [] : steps;
}

export const unfitReplicas: Rule = (topology, zones) => {
  if (!isWholeCluster(topology)) return [];
  const unfits = topology.servers.flatMap((replica) => {
    const why = replica.role === 'replica' && runs(replica) ? unfit(topology, replica) : null;
    return why === null ? [] : [{ replica, why }];
  });
  if (unfits.length === 0) return [];
  const { orphans, idle } = plan(topology, zones);
  return unfits.map(({ replica, why }): Finding => {
    const mend = [...orphans, ...idle].filter(({ on }) => on === replica.name);
    const found = { replica: replica.name, master: replica.master, why, mend };
    return { type: 'unfitReplica', severity: why === 'noSlots' ? 'hint' : 'risk', ...found };
  });
};

function unfit({ servers }: Topology, { master: name, offset }: Server): Unfit | null {
  const master = servers.find((one) => one.name === name);
  if (!master) return 'noMaster';
  if (master.role === 'replica') return 'ofReplica';
  if (master.slots.length === 0) return 'noSlots';
  return offset === 0 && (master.offset ?? 0) > 0 ? 'noData' : null;
}
