// The redis-cli lines that make a world of empty servers, for a shell such as bash. Source: the commands of Redis 7.0.
// Boundary: the servers run already, each with its own settings.
import type { Config } from '../engine/config';
import { traitsOf } from '../engine/versions';
import { sentinelsOf, serversOf } from './places';
import type { ServerPlace, RealServer } from './places';

const GROUP = 'mymaster';
/** Without its master's password, for example, a replica never gets the data. */
const PATIENCE_MS = 60_000;

/** One client talks to all: that of the world's version. */
export const clientOf = (config: Config): string => `${traitsOf(config).programPrefix}-cli`;

type Called<Process> = Process & { readonly client: string };
type Server = Called<RealServer>;

const calledIn = <Process extends ServerPlace>(
  config: Config,
  all: readonly Process[],
): readonly Called<Process>[] => all.map((process) => ({ ...process, client: clientOf(config) }));

export function stepsOf(config: Config): readonly string[] {
  const servers = calledIn(config, serversOf(config));
  return config.deployment === 'cluster'
    ? clusterSteps(servers.filter(({ isMember }) => isMember))
    : [...copySteps(servers), ...syncSteps(servers), ...watchSteps(config, servers)];
}

/** As one word of a shell. */
const word = (text: string): string =>
  /^[\w.,:/@%+=-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;

const cli = (
  { client, ip, port, password }: Called<ServerPlace>,
  ...words: readonly (string | number)[]
): string =>
  [
    `${client} -h ${ip} -p ${port}`,
    ...(password === '' ? [] : [`-a ${word(password)} --no-auth-warning`]),
    ...words,
  ].join(' ');

/** Epochs come first: a node that knows others refuses to be given one. */
function clusterSteps(servers: readonly Server[]): readonly string[] {
  const epochs = epochsOf(servers);
  const [first, ...others] = servers;
  const owners = servers.filter(({ slots }) => slots.length > 0);
  return [
    ...servers.flatMap((server) => {
      const epoch = epochs.get(server.name) ?? 0;
      return epoch === 0 ? [] : [cli(server, 'CLUSTER SET-CONFIG-EPOCH', epoch)];
    }),
    ...owners.map((server) => cli(server, 'CLUSTER ADDSLOTSRANGE', ...server.slots.flat())),
    ...others.flatMap(({ ip, port }) => (first ? [cli(first, 'CLUSTER MEET', ip, port)] : [])),
    ...withMaster(servers).map(
      ([server, master]) =>
        // A replica may not have heard of its master yet. With -e, an error counts as one.
        `until ${cli(server, '-e CLUSTER REPLICATE', `$(${cli(master, 'CLUSTER MYID')})`)}; do sleep 1; done`,
    ),
    ...syncSteps(servers),
  ];
}

/** A replica that never had its master's data cannot take over. A master takes 5 s before it sends them. */
const syncSteps = (servers: readonly Server[]): readonly string[] =>
  servers.flatMap((server) => {
    const replicas = servers.filter(({ master }) => master === server.name).length;
    return server.master === null && replicas > 0 ? [cli(server, 'WAIT', replicas, PATIENCE_MS)] : [];
  });

/**
 * A replica shows its master's epoch. Until it is one it needs another, else the two would settle whose it is, and the master's
 * could change.
 */
function epochsOf(servers: readonly Server[]): ReadonlyMap<string, number> {
  const masters = servers.filter(({ master }) => master === null);
  const epochs = new Map(masters.map(({ name, epoch }) => [name, epoch]));
  const taken = new Set(epochs.values());
  let free = 1;
  for (const [{ name }, { epoch }] of withMaster(servers)) {
    if (epoch === 0) continue;
    while (taken.has(free)) free++;
    epochs.set(name, free++);
  }
  return epochs;
}

const withMaster = (servers: readonly Server[]): readonly (readonly [Server, Server])[] => {
  const byName = new Map(servers.map((server) => [server.name, server]));
  return servers.flatMap((server) => {
    const master = byName.get(server.master ?? '');
    return master ? [[server, master] as const] : [];
  });
};

/** Rewritten, its redis.conf says so after a restart, too. */
const copySteps = (servers: readonly Server[]): readonly string[] =>
  withMaster(servers).flatMap(([server, { ip, port }]) => [
    cli(server, 'REPLICAOF', ip, port),
    cli(server, 'CONFIG REWRITE'),
  ]);

function watchSteps(config: Config, servers: readonly Server[]): readonly string[] {
  const master = servers.find((server) => server.master === null);
  if (!master) return [];
  const watched = {
    'down-after-milliseconds': config['down-after-milliseconds'],
    'failover-timeout': config['failover-timeout'],
    'parallel-syncs': config['parallel-syncs'],
    ...(master.password !== '' && { 'auth-pass': word(master.password) }),
  };
  const sentinels = calledIn(config, sentinelsOf(config));
  return [
    ...sentinels.flatMap((sentinel) => [
      cli(sentinel, 'SENTINEL MONITOR', GROUP, master.ip, master.port, config.quorum),
      cli(sentinel, 'SENTINEL SET', GROUP, ...Object.entries(watched).flat()),
    ]),
    // They find each other through the master. If it failed before, none of them could replace it.
    ...(config.quorum > sentinels.length ? [] : sentinels).map(
      (sentinel) => `until ${cli(sentinel, '-e SENTINEL CKQUORUM', GROUP)}; do sleep 1; done`,
    ),
  ];
}
