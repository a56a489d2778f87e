// Rules about single servers that the others miss, suspect or only half know. No keys are without service because of them.
// Source: src/engine/SPEC.md (F, S), and cluster.c 7.0.15.
import { heirsOf, isWholeCluster, namesOf, runs, toCluster } from './rules';
import type { Rule } from './rules';
import { plan } from './copies';
import { hasFailed } from './slots';
import type { Server } from '../topology';

/** One node holds them down. A majority does not. */
export const suspected: Rule = (topology) => {
  const servers = topology.servers.filter(
    (one) => (one.state === 'fail?' || one.state === 'unreachable') && !hasFailed(topology, one),
  );
  return servers.length === 0
    ? []
    : [{ type: 'suspected', severity: 'hint', servers: namesOf(servers), mend: [] }];
};

/** Only those beside which another replica runs: else their master has no replica, and that is said there. */
export const replicasDown: Rule = (topology) => {
  const replicas = topology.servers.filter(
    (one) =>
      one.role === 'replica' && hasFailed(topology, one) && heirsOf(topology, one.master ?? '').length > 0,
  );
  return replicas.length === 0
    ? []
    : [{ type: 'replicaDown', severity: 'hint', replicas: namesOf(replicas), mend: [] }];
};

export const handshakes: Rule = ({ servers }) => {
  const greeted = servers.filter(({ state }) => state === 'handshake');
  return greeted.length === 0
    ? []
    : [{ type: 'handshake', severity: 'hint', servers: namesOf(greeted), mend: [] }];
};

/** Every node must forget them within a minute, or gossip brings them back. */
export const leftovers: Rule = (topology) => {
  const servers = topology.servers.filter(({ state, slots }) => state === 'noaddr' && slots.length === 0);
  const mend = servers.flatMap(({ id }) =>
    id === null ? [] : toCluster(topology, 'call', 'CLUSTER', 'FORGET', id),
  );
  return servers.length === 0
    ? []
    : [{ type: 'leftover', severity: 'hint', servers: namesOf(servers), mend }];
};

export const emptyMasters: Rule = (topology, zones) => {
  const empty = topology.servers.filter(
    (one) => one.role === 'master' && one.slots.length === 0 && !isStray(one),
  );
  if (!isWholeCluster(topology) || empty.length === 0) return [];
  const { orphans, idle } = plan(topology, zones);
  return empty.map((one) => {
    const mend = [...orphans, ...idle].filter(({ on }) => on === one.name);
    return { type: 'emptyMaster', severity: 'hint', master: one.name, runs: runs(one), mend };
  });
};

const isStray = ({ state }: Server): boolean => state === 'noaddr' || state === 'handshake';
