// Rules about single servers that the others miss, suspect or only half know. No keys are without service because of them.
// Source: src/engine/SPEC.md (F, S), and cluster.c 7.0.15.
import type { Finding, Step } from '../findingsData';
import type { Server } from '../topology';
import { employ } from './replicas';
import { heirsOf, namesOf, toCluster } from './rules';
import type { Facts, Rule } from './rules';

/** Those that the model has left out. */
const straysOf = ({ model, reported }: Facts): readonly Server[] =>
  model.ignored.flatMap(({ what, name }) => (what === 'server' && reported.get(name)) || []);

const isSuspect = (server?: Server): boolean => server?.state === 'fail?' || server?.state === 'unreachable';

/** One node holds them down. A master that counts as dead has a finding of its own. */
export const suspected: Rule = ({ model, layout, reported, runs, isCluster }) => {
  const servers = namesOf(isCluster ? model.config.servers : []).filter(
    (name) => isSuspect(reported.get(name)) && (runs(name) || !layout.serving.has(name)),
  );
  const asked = servers.filter((name) => !reported.get(name)?.isPodDown);
  return asked.length === 0 ? [] : [{ type: 'suspected', severity: 'hint', servers: asked, mend: [] }];
};

export const podsDown: Rule = ({ model }) => {
  const servers = namesOf(model.topology.servers.filter(({ isPodDown }) => isPodDown));
  return servers.length === 0 ? [] : [{ type: 'podDown', severity: 'risk', servers, mend: [] }];
};

/** Only those beside which another replica runs: else their master has no replica, and that is said there. */
export const replicasDown: Rule = (facts) => {
  const { layout, reported, runs, isCluster } = facts;
  const replicas = [...layout.masterOf]
    .filter(([name, master]) => !runs(name) && heirsOf(facts, master).length > 0)
    .map(([name]) => name)
    .filter((name) => !isCluster || !isSuspect(reported.get(name)));
  return replicas.length === 0 ? [] : [{ type: 'replicaDown', severity: 'hint', replicas, mend: [] }];
};

export const handshakes: Rule = ({ model }) => {
  const servers = namesOf(model.topology.servers.filter(({ state }) => state === 'handshake'));
  return servers.length === 0 ? [] : [{ type: 'handshake', severity: 'hint', servers, mend: [] }];
};

/** Every node must forget them within a minute, or gossip brings them back. */
export const leftovers: Rule = (facts) =>
  (['leftover', 'oldId'] as const).flatMap((type): readonly Finding[] => {
    const strays = straysOf(facts).filter(
      ({ state }) => state !== 'handshake' && (state === 'noaddr') === (type === 'leftover'),
    );
    const mend = strays.flatMap(({ id }) =>
      id === null ? [] : toCluster(facts, 'call', 'CLUSTER', 'FORGET', id),
    );
    const servers = strays.map(({ name, ip, port }) => (type === 'oldId' && ip ? `${ip}:${port}` : name));
    return strays.length === 0 ? [] : [{ type, severity: 'hint', servers: [...new Set(servers)], mend }];
  });

function meet({ layout, reported, runs }: Facts, on: string): readonly Step[] {
  const door = [...layout.serving.keys()]
    .filter(runs)
    .map((name) => reported.get(name))
    .find((one) => one?.ip);
  if (!door) return [];
  const ports = [door.port, door.busPort].filter((port) => port !== null).map(String);
  return [{ on, argv: ['CLUSTER', 'MEET', door.ip, ...ports] }];
}

export const emptyMasters: Rule = (facts) =>
  namesOf(facts.isCluster ? facts.model.config.servers : []).flatMap((master): readonly Finding[] => {
    const server = facts.reported.get(master);
    if (server?.role !== 'master' || server.slots.length > 0 || facts.layout.serving.has(master)) return [];
    const isAlone = facts.model.topology.symptoms.some(
      ({ kind, name }) => kind === 'loneNode' && name === master,
    );
    const mend = [...(isAlone ? meet(facts, master) : []), ...employ(facts, master)];
    const found = { master, runs: facts.runs(master), mend, ...(isAlone && { isAlone }) };
    return [{ type: 'emptyMaster', severity: 'hint', ...found }];
  });
