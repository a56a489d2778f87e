// The deployment of a configuration, without running it. This is how a pasted deployment is exported.
// Source: SPEC S14 for how a cluster deals slots.
import { configFields, versionOf } from '../../engine/config.ts';
import type { Config } from '../../engine/config.ts';
import { isSentinelName } from '../../engine/names.ts';
import { withoutDecided } from './deployment.ts';
import type { Directives, ExportedDeployment, ExportedSentinel, ExportedServer } from './deployment.ts';

const SLOTS = 16_384;

type Role = Omit<ExportedServer, 'version' | 'settings'> & { readonly own: Directives };

export function deploymentAtStart(config: Config): ExportedDeployment {
  const servers = (config.servers.length > 0 ? listed(config) : counted(config)).map(({ own, ...role }) => ({
    ...role,
    version: versionOf(config, role.name),
    settings: settingsOf(config, own),
  }));
  return {
    isCluster: config.deployment === 'cluster',
    version: config.version,
    servers,
    sentinels: config.deployment === 'sentinel' ? sentinelsOf(config, servers) : [],
    omissions: config.preload > 0 ? [{ type: 'keys' }] : [],
  };
}

function sentinelsOf(config: Config, servers: readonly ExportedServer[]): readonly ExportedSentinel[] {
  const master = servers.find((server) => server.master === null);
  const password = master?.settings['requirepass'];
  const settings = {
    quorum: String(config.quorum),
    'down-after-milliseconds': String(config['down-after-milliseconds']),
    'failover-timeout': String(config['failover-timeout']),
    'parallel-syncs': String(config['parallel-syncs']),
    ...(password && { 'auth-pass': password }),
  };
  return Array.from({ length: config.sentinels }, (_, index) => {
    const name = `s${index + 1}`;
    return { name, version: versionOf(config, name), master: master?.name ?? null, settings };
  });
}

/**
 * Returns the node that the node at `index` meets in order to join the cluster. All meet the first node,
 * which itself meets the second.
 */
const peerOf = (index: number, names: readonly string[]): string | null => names[index === 0 ? 1 : 0] ?? null;

function listed({ servers, deployment }: Config): readonly Role[] {
  const names = servers.map(({ name }) => name);
  return servers
    .filter(({ name }) => !isSentinelName(name))
    .map(({ name, master, slots, epoch, parameters }, index) => ({
      name,
      master,
      slots,
      epoch,
      peer: deployment === 'cluster' ? peerOf(index, names) : null,
      own: parameters,
    }));
}

/**
 * Returns the servers and their roles for a config that gives only numbers of masters and replicas. Masters
 * come first, then the replicas of each in turn, then spare nodes that are not in the cluster.
 */
function counted(config: Config): readonly Role[] {
  const { masters, replicas, spares, formed, deployment } = config;
  const isCluster = deployment === 'cluster';
  const members = masters * (1 + replicas);
  const names = Array.from({ length: members }, (_, index) => `n${index + 1}`);
  return Array.from({ length: members + (isCluster ? spares : 0) }, (_, index) => {
    const isMember = !isCluster || (formed && index < members);
    const isMaster = index < masters || !isMember;
    const ownsSlots = isCluster && isMember && isMaster;
    return {
      name: `n${index + 1}`,
      master: isMaster ? null : `n${Math.floor((index - masters) / replicas) + 1}`,
      slots: ownsSlots ? slotsOfMaster(index, masters) : [],
      epoch: isMember && config['config-epochs'] === 'assigned' ? index + 1 : 0,
      peer: isCluster && isMember ? peerOf(index, names) : null,
      own: {},
    };
  });
}

/** Returns the slots that redis-cli --cluster create gives the master at `index`. */
export const slotsOfMaster = (index: number, masters: number): Role['slots'] => [
  [firstSlot(index, masters), firstSlot(index + 1, masters) - 1],
];

/**
 * Returns the first slot that redis-cli --cluster create gives the master at `index`. redis-cli computes with
 * 32-bit floats, which moves some boundaries by one slot.
 */
function firstSlot(index: number, masters: number): number {
  if (index === 0 || index === masters) return index === 0 ? 0 : SLOTS;
  const each = Math.fround(SLOTS / masters);
  let cursor = Math.fround(0);
  for (let i = 1; i < index; i++) cursor = Math.fround(cursor + each);
  return Math.round(Math.fround(Math.fround(cursor + each) - 1)) + 1;
}

/**
 * The settings that are written to compose.yaml even if they have the simulation's default value. Redis's
 * default node timeout is 15 s, and the simulation's is shorter.
 */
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
  return withoutDecided(all);
}

const textOf = (value: number | boolean): string =>
  typeof value === 'number' ? String(value) : value ? 'yes' : 'no';
