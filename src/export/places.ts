// Every server and sentinel of a world as a real one: an address and a port of its own, its master, and its lines of redis.conf.
// Source: SPEC S14 for how a cluster deals slots. Boundary: no texts; steps.ts and compose.ts write them.
import { configFields, SENTINEL_PORT, versionOf } from '../engine/config';
import type { Config } from '../engine/config';
import { isSentinelName } from '../engine/names';
import type { PlacedServer } from '../engine/servers';
import type { Version } from '../engine/versions';

export interface ServerPlace {
  readonly name: string;
  readonly ip: string;
  readonly port: number;
  readonly password: string;
  readonly version: Version;
  /** What is in its redis.conf when it starts. */
  readonly directives: Directives;
}

export interface RealServer extends ServerPlace {
  readonly master: string | null;
  readonly slots: PlacedServer['slots'];
  readonly epoch: number;
  /** False for a node of a cluster that has met no other. */
  readonly isMember: boolean;
}

export type Directives = Readonly<Record<string, string>>;

const SLOTS = 16_384;
/** Not 7000, which macOS uses for AirPlay. Each server has a port of its own, since all of them share those of the host. */
const FIRST_PORT = 7101;
/** Below are the gateway and whatever else Docker places there. */
const FIRST_HOST = 11;

/** Third and fourth part of the address count on: 10.177.0.255, 10.177.1.0. */
const addressOf = (index: number): string =>
  `10.177.${(FIRST_HOST + index) >> 8}.${(FIRST_HOST + index) & 255}`;

type Role = Pick<RealServer, 'name' | 'master' | 'slots' | 'epoch' | 'isMember'> & {
  readonly own: Directives;
};

export const serversOf = (config: Config): readonly RealServer[] =>
  (config.servers.length > 0 ? listed(config) : counted(config)).map(({ own, ...role }, index) => {
    const port = FIRST_PORT + index;
    const directives: Directives = {
      port: String(port),
      'protected-mode': 'no',
      ...(config.deployment === 'cluster' && clustered),
      ...settingsOf(config, own),
    };
    const password = directives['requirepass'] ?? '';
    return {
      ...role,
      ip: addressOf(index),
      port,
      password,
      directives,
      version: versionOf(config, role.name),
    };
  });

/**
 * The host reaches the servers through its own ports only, on macOS and Windows. So clients are sent to 127.0.0.1, while the
 * servers use the addresses of their network among themselves.
 */
const clustered: Directives = {
  'cluster-enabled': 'yes',
  'cluster-announce-hostname': '127.0.0.1',
  'cluster-preferred-endpoint-type': 'hostname',
};

export function sentinelsOf(config: Config): readonly ServerPlace[] {
  if (config.deployment !== 'sentinel') return [];
  const before = serversOf(config).length;
  return Array.from({ length: config.sentinels }, (_, index) => {
    const port = SENTINEL_PORT + index;
    const directives = { port: String(port) };
    const name = `s${index + 1}`;
    return {
      name,
      ip: addressOf(before + index),
      port,
      password: '',
      directives,
      version: versionOf(config, name),
    };
  });
}

const listed = ({ servers }: Config): readonly Role[] =>
  servers
    .filter(({ name }) => !isSentinelName(name))
    .map(({ name, master, slots, epoch, parameters }) => ({
      name,
      master,
      slots,
      epoch,
      isMember: true,
      own: parameters,
    }));

/** Masters first, then the replicas of the first master, and so on. Behind them are nodes that have met no other. */
function counted(config: Config): readonly Role[] {
  const { masters, replicas, spares, formed, deployment } = config;
  const isCluster = deployment === 'cluster';
  const members = masters * (1 + replicas);
  return Array.from({ length: members + (isCluster ? spares : 0) }, (_, index) => {
    const isMember = !isCluster || (formed && index < members);
    const isMaster = index < masters || !isMember;
    const ownsSlots = isCluster && isMember && isMaster;
    return {
      name: `n${index + 1}`,
      master: isMaster ? null : `n${Math.floor((index - masters) / replicas) + 1}`,
      slots: ownsSlots ? [[firstSlot(index, masters), firstSlot(index + 1, masters) - 1]] : [],
      epoch: isMember && config['config-epochs'] === 'assigned' ? index + 1 : 0,
      isMember,
      own: {},
    };
  });
}

/** redis-cli adds up in single precision, which moves some borders by one slot. */
function firstSlot(index: number, masters: number): number {
  if (index === 0 || index === masters) return index === 0 ? 0 : SLOTS;
  const each = Math.fround(SLOTS / masters);
  let cursor = Math.fround(0);
  for (let i = 1; i < index; i++) cursor = Math.fround(cursor + each);
  return Math.round(Math.fround(Math.fround(cursor + each) - 1)) + 1;
}

/** What is in every redis.conf. */
export const commonOf = ([first, ...others]: readonly ServerPlace[]): Directives =>
  Object.fromEntries(
    Object.entries(first?.directives ?? {}).filter(
      ([name, value]) => name !== 'port' && others.every(({ directives }) => directives[name] === value),
    ),
  );

/** These say where a server is and how it is started, and compose.yaml decides that. */
const decided =
  /^(?:port|bind.*|dir|daemonize|supervised|pidfile|logfile|syslog-.*|unixsocket.*|aclfile|.*_cpulist|tls-.*|protected-mode|replicaof|slaveof|(?:replica|slave)-announce-(?:ip|port)|cluster-(?:enabled|port|config-file|announce-.*|preferred-endpoint-type))$/i;

export const isDecided = (name: string): boolean => decided.test(name);

/** Redis's own default is 15 s, that of a world is shorter. */
const always: readonly string[] = ['cluster-node-timeout'];
const inCluster = [
  'cluster-node-timeout',
  'cluster-replica-validity-factor',
  'cluster-require-full-coverage',
] as const;

function settingsOf(config: Config, own: Directives): Directives {
  const fields = [
    ...(config.deployment === 'cluster' ? inCluster : []),
    'repl-ping-replica-period' as const,
  ].filter((name) => always.includes(name) || config[name] !== configFields[name].preset);
  const all = {
    ...Object.fromEntries(fields.map((name) => [name, textOf(config[name])])),
    ...config.parameters,
    ...own,
  };
  return Object.fromEntries(Object.entries(all).filter(([name]) => !isDecided(name)));
}

const textOf = (value: number | boolean): string =>
  typeof value === 'number' ? String(value) : value ? 'yes' : 'no';
