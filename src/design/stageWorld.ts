// Turns the world on the stage, as it is now, into a config that begins with the same servers and settings. Pure.
// Boundary: keeps no data and no fault, so every server begins running and in sync.
import { zoneOf } from '../engine/index.ts';
import type { DeploymentSnapshot, ServerView } from '../engine/index.ts';
import { SENTINEL_PORT, configFields, isConfigError, parseConfig } from '../engine/config.ts';
import type { Config } from '../engine/config.ts';
import { isSentinelName } from '../engine/names.ts';
import type { GivenServer } from '../engine/servers.ts';
import { deploymentAtStart } from '../export/compose/atStart.ts';
import { withoutDecided } from '../export/compose/deployment.ts';

type Lines = Config['parameters'];

/** Returns the servers and sentinels of a config, also of one that only counts them. */
export function serversIn(config: Config): readonly GivenServer[] {
  if (config.servers.some(({ name }) => isSentinelName(name))) return config.servers;
  const { servers, sentinels } = deploymentAtStart(config);
  const counted = servers.map(({ name, master, slots, epoch }) => ({ name, master, slots, epoch }));
  const placed = (one: GivenServer): GivenServer => ({ ...one, zone: zoneOf(config, one.name) });
  return [
    ...(config.servers.length > 0 ? config.servers : counted.map(placed)),
    ...sentinels.map(({ name }, index) => placed({ name, port: SENTINEL_PORT + index })),
  ];
}

export function worldOnStage(snapshot: DeploymentSnapshot): Config {
  const { atStart: _, lab: _lab, masterName: _name, ...config } = snapshot.config;
  const { nodes, sentinels, clients } = snapshot.survey;
  const { rate, keys, reads, distribution, readFrom } = clients.find((one) => one.workload)?.workload ?? {};
  const shared = sharedLinesOf(snapshot);
  const isField = ([name]: readonly [string, string]): boolean => name in configFields;
  const fields = [...Object.entries(shared).filter(isField), ...sentinelLinesOf(snapshot)];
  const counted = {
    ...config,
    ...(rate !== undefined && { rate: Math.round(rate), keys, reads, distribution, 'read-from': readFrom }),
    ...Object.fromEntries(
      fields.map(([name, text]) => [name, /^\d+$/.test(text) ? Number(text) : text === 'yes']),
    ),
    ...(config.deployment === 'standalone' && nodes.length > 1 && { deployment: 'replication' }),
    ...(config.formed && {
      spares: nodes.filter(({ knows, slots }) => knows === 1 && slots.length === 0).length,
    }),
    version: nodes.every(({ version }) => version === nodes[0]?.version) ? nodes[0]?.version : config.version,
    parameters: Object.fromEntries(Object.entries(shared).filter((line) => !isField(line))),
  };
  const plain = parseConfig(counted);
  if (isConfigError(plain)) return config;
  // Without a cluster, the clients begin with the first server.
  const isFirst = ({ slots }: ServerView): number =>
    Number(config.deployment !== 'cluster' && slots.length > 0);
  const servers = [...nodes.toSorted((a, b) => isFirst(b) - isFirst(a)), ...sentinels].map(
    (view): GivenServer => {
      const { name, address, version } = view;
      const { bus, host = null, zone = view.zone } = config.servers.find((one) => one.name === name) ?? {};
      const colon = address.lastIndexOf(':');
      const place = { ip: address.slice(0, colon), port: Number(address.slice(colon + 1)), host, zone };
      const role = view.role !== 'sentinel' && roleOf(view, snapshot, shared);
      return { name, ...place, ...(bus && { bus }), ...(version !== plain.version && { version }), ...role };
    },
  );
  if (config.servers.length === 0 && shapeOf(servers) === shapeOf(serversIn(plain))) return plain;
  const listed = parseConfig({ ...plain, servers });
  return isConfigError(listed) ? plain : listed;
}

const shapeOf = (servers: readonly GivenServer[]): string =>
  JSON.stringify(
    servers.map((one) => [
      one.name,
      one.master,
      one.slots ?? [],
      one.zone,
      one.version,
      one.parameters ?? {},
    ]),
  );

/** Returns the lines of redis.conf that all running servers have. */
function sharedLinesOf({ survey, settings, config }: DeploymentSnapshot): Lines {
  const running = survey.nodes.filter(({ process }) => process !== 'dead');
  const [first = config.parameters, ...others] = running.map(({ name }) => settings.get(name) ?? {});
  const lines = Object.entries(withoutDecided(first));
  return Object.fromEntries(lines.filter(([name, value]) => others.every((own) => own[name] === value)));
}

/** Returns the first sentinel's settings. Its file leaves out those that have the default. */
function sentinelLinesOf({ sentinelLines }: DeploymentSnapshot): readonly (readonly [string, string])[] {
  const [lines] = sentinelLines.values();
  const names = lines
    ? (['quorum', 'down-after-milliseconds', 'failover-timeout', 'parallel-syncs'] as const)
    : [];
  return names.map((name) => [
    name,
    lines?.find(([first]) => first === (name === 'quorum' ? 'monitor' : name))?.at(-1) ??
      String(configFields[name].preset),
  ]);
}

/** Returns a server's role and own settings. A master that was replaced is a replica of its successor. */
function roleOf(view: ServerView, { survey, settings, config }: DeploymentSnapshot, shared: Lines) {
  const isCluster = config.deployment === 'cluster';
  const head = survey.nodes.find(
    ({ shard, slots }) => slots.length > 0 && (!isCluster || shard === view.shard),
  );
  const follows = view.role === 'replica' || view.relations.replaced;
  const named = isCluster || view.role === 'master' ? head?.name : view.master;
  const master = follows && view.slots.length === 0 ? (named ?? view.master) : null;
  const lines = view.process === 'dead' ? {} : withoutDecided(settings.get(view.name) ?? {});
  const parameters = Object.fromEntries(Object.entries(lines).filter(([name]) => !(name in shared)));
  return { master, parameters, ...(isCluster && { slots: view.slots, epoch: view.configEpoch }) };
}
