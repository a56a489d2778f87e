// Decides the settings of each server in a model: what it printed, or else what the others printed, or else
// Redis's default.
// Source: redis.conf and sentinel.conf 7.0. Boundary: the engine says which values it can simulate.
import { configFields, isIdleDirective, isParameter, wrongDirective } from '../../engine/index.ts';
import type { Version } from '../../engine/versions/index.ts';
import { groupBy, mostCommon } from '../../runs/lists.ts';
import type { IgnoredFact, Server, Settings, Topology } from '../read/index.ts';
import { commandStep } from './assumptions.ts';
import type { AssumptionCollector, AnswerInput, SettingKey } from './assumptions.ts';
import type { Health } from './health.ts';
import type { ModelMembers } from './members.ts';
import { usableSentinels } from './symptoms.ts';
import type { ModelVersions } from './versions.ts';

export interface ModelSettings {
  /** The settings that are fields of the simulated world's `Config`, such as the node timeout, by name. */
  readonly fields: Readonly<Record<string, number | boolean>>;
  readonly shared: Settings;
  /** The settings in which a server differs from `shared`, by its name. */
  readonly own: ReadonlyMap<string, Settings>;
  readonly ignored: readonly IgnoredFact[];
}

interface AssumedDefault {
  readonly value: string;
  readonly input: AnswerInput;
  readonly alternatives?: readonly string[];
}

const yesNo = { type: 'yesNo' } as const;
const number = (min: number, max: number): AnswerInput => ({ type: 'number', min, max });

const commonDefaults = {
  'min-replicas-to-write': { value: '0', input: number(0, 999), alternatives: ['1', '2'] },
};
/**
 * The value to assume for min-replicas-to-write, with its alternatives, if INFO shows that it is set. INFO
 * does not show the value.
 */
const minReplicasSetDefaults = {
  'min-replicas-to-write': { value: '1', input: number(1, 999), alternatives: ['2'] },
};

/**
 * Returns the defaults to assume for a cluster's settings. Each alternative costs another model, so one is
 * listed only if it can change a verdict.
 */
function clusterDefaults(shared: Settings, members: ModelMembers, { moves, unsynced }: Health) {
  const [migrates, other] = hasUnusedSpare(members, shared) ? ['no', 'yes'] : ['yes', 'no'];
  const needsReplicas = (shared['min-replicas-to-write'] ?? '0') !== '0';
  return {
    'cluster-node-timeout': { value: '15000', input: number(1, 600_000) },
    'cluster-require-full-coverage': {
      value: 'yes',
      input: yesNo,
      alternatives: moves.length > 0 ? ['no'] : [],
    },
    'cluster-replica-validity-factor': {
      value: '10',
      input: number(0, 1000),
      alternatives: unsynced.length > 0 ? ['0'] : [],
    },
    'cluster-allow-replica-migration': {
      value: migrates,
      input: yesNo,
      alternatives: needsReplicas ? [other] : [],
    },
  } satisfies Partial<Record<SettingKey, AssumedDefault>>;
}

/**
 * The settings that people set on single servers, so that one server's value says nothing about the others.
 */
const perServerSettings = new Set(['cluster-replica-no-failover', 'replica-priority']);
/** Matches the settings that say where a server is or who may use it, and not how it behaves. */
const localSettingPattern =
  /^(?:port|bind.*|dir|.*file.*|.*dirname|replicaof|cluster-(?:enabled|port|announce-.*|preferred-endpoint-type)|replica-announce-.*|requirepass|(?:master|primary)(?:auth|user)|user|io-threads.*|unixsocket.*|tls-.*|daemonize|protected-mode)$/;

const isSimulated = (name: string, value: string, all: readonly Version[]): boolean =>
  isParameter(name) &&
  !localSettingPattern.test(name) &&
  /^[\w .-]*$/.test(value) &&
  !isIdleDirective(name, value) &&
  all.every((version) => wrongDirective({ [name]: value }, version) === null);

export function settingsOf(
  topology: Topology,
  { members, health, versions }: { members: ModelMembers; health: Health; versions: ModelVersions },
  gaps: AssumptionCollector,
): ModelSettings {
  const { servers, deployment } = members;
  const ignored = new Set<string>();
  const usable = (settings: Settings, all: readonly Version[]): Settings =>
    Object.fromEntries(
      Object.entries(settings).filter(([name, value]) => isSimulated(name, value, all) || !ignored.add(name)),
    );
  const printed = servers.map(({ name, settings }) =>
    usable(settings, [versions.own.get(name) ?? versions.usual]),
  );
  const present = [...new Set([versions.usual, ...versions.own.values()])];
  const fitsAll = ([name, value]: readonly [string, string]): boolean => isSimulated(name, value, present);
  const shared: Record<string, string> = {
    ...Object.fromEntries(Object.entries(commonSettings(printed)).filter(fitsAll)),
    ...commonSettings([usable(topology.settings, present)]),
  };
  const hasPrinted = (own: Settings): boolean =>
    Object.keys(own).some((name) => !perServerSettings.has(name));
  const silent = servers.filter((_, index) => !hasPrinted(printed[index] ?? {})).map(({ name }) => name);
  if (silent.length > 0 && hasPrinted(shared) && servers.length > 1)
    gaps.assume({
      key: 'same-settings',
      value: '',
      names: silent,
      ask: commandStep('CONFIG GET *', silent[0]),
    });
  assumeDefaults(shared, members, health, gaps);
  const barred = assumeBarredReplicas(topology, members, gaps);
  const own = servers.map(({ name }, index): Record<string, string> => {
    return { ...shared, ...printed[index], ...(barred.includes(name) && cannotTakeOver(deployment)) };
  });
  const differing = (all: Settings): Settings =>
    Object.fromEntries(Object.entries(all).filter(([name, value]) => shared[name] !== value));
  const { fields, parameters } = splitFields(shared);
  // These are simulated as the kind of deployment, and as each server's role.
  for (const name of ['cluster-enabled', 'replicaof']) ignored.delete(name);
  return {
    fields: { ...fields, ...(deployment === 'sentinel' && sentinelFields(topology, members, health, gaps)) },
    shared: parameters,
    own: new Map(servers.map(({ name }, index) => [name, differing(own[index] ?? {})])),
    ignored: [...ignored].map((name) => ({ what: 'setting', name })),
  };
}

/**
 * Returns the value that most servers printed for each setting. A tie does not depend on the order of the
 * outputs.
 */
function commonSettings(printed: readonly Settings[]): Settings {
  const pairs = printed
    .flatMap((one) => Object.entries(one))
    .filter(([name]) => !perServerSettings.has(name));
  const byName = groupBy(pairs, ([name]) => name);
  return Object.fromEntries(
    [...byName].map(([name, all]) => [name, mostCommon(all.map(([, value]) => value)) ?? '']),
  );
}

function assumeDefaults(
  shared: Record<string, string>,
  members: ModelMembers,
  health: Health,
  gaps: AssumptionCollector,
): void {
  const assume = (defaults: Partial<Record<SettingKey, AssumedDefault>>): void => {
    for (const [key, usual] of Object.entries(defaults) as [SettingKey, AssumedDefault][]) {
      if (key in shared) continue;
      const value = gaps.assume({ key, ...usual, ask: commandStep('CONFIG GET *') });
      if (key in configFields || value !== (key === 'min-replicas-to-write' ? '0' : 'yes'))
        shared[key] = value;
    }
  };
  const needsOne = members.servers.some(({ usage }) => (usage?.goodReplicas ?? 0) > 0);
  assume(needsOne ? minReplicasSetDefaults : commonDefaults);
  if (members.deployment === 'cluster') assume(clusterDefaults(shared, members, health));
  if (shared['appendonly'] === 'yes' || 'save' in shared) return;
  if (
    gaps.assume({ key: 'persistence', value: 'yes', input: yesNo, ask: commandStep('CONFIG GET *') }) === 'no'
  )
    shared['save'] = '';
}

/**
 * Whether a master's replicas have all failed, and a spare one has still not moved to it (S24). Replica
 * migration is then probably off.
 */
function hasUnusedSpare({ servers, deployment }: ModelMembers, shared: Settings): boolean {
  if (deployment !== 'cluster') return false;
  const shards = new Map<string, Server[]>(
    servers.filter(({ slots, state }) => slots.length > 0 && state === 'ok').map(({ name }) => [name, []]),
  );
  for (const server of servers) shards.get(server.master ?? '')?.push(server);
  const barrier = Number(shared['cluster-migration-barrier'] ?? 1);
  return (
    [...shards.values()].some(
      (replicas) => replicas.length > 0 && replicas.every(({ state }) => state === 'fail'),
    ) &&
    [...shards.values()].some((replicas) => replicas.filter(({ state }) => state === 'ok').length > barrier)
  );
}

const cannotTakeOver = (deployment: string): Settings =>
  deployment === 'cluster' ? { 'cluster-replica-no-failover': 'yes' } : { 'replica-priority': '0' };

/**
 * Returns the replicas that are assumed to be barred from a failover, where the pasted output does not say.
 * CLUSTER NODES has a flag for that, but the other cluster formats do not, nodes.conf is not saved when it
 * changes, and only some Sentinel formats have the priority. A setting whose server is unknown may be any
 * replica's.
 */
function assumeBarredReplicas(
  { read, settings }: Topology,
  { servers, deployment }: ModelMembers,
  gaps: AssumptionCollector,
) {
  const [[setting, barring] = ['', '']] = Object.entries(cannotTakeOver(deployment));
  const isUnexplained =
    settings[setting] === barring && servers.every((one) => one.settings[setting] !== barring);
  if (deployment === 'replication' || (read.includes('CLUSTER NODES') && !isUnexplained)) return [];
  const names = servers
    .filter((one) => one.master !== null && !(setting in one.settings))
    .map(({ name }) => name);
  return gaps.assumeServers({
    key: 'no-failover',
    names,
    value: isUnexplained ? names.join() : '',
    isGuess: isUnexplained,
    ask: deployment === 'cluster' ? commandStep('CLUSTER NODES') : commandStep('INFO replication', names[0]),
  });
}

/**
 * Splits settings into those that are fields of a world, such as the node timeout, and the other parameters.
 */
function splitFields(settings: Settings) {
  const entries = Object.entries(settings);
  const isField = ([name]: readonly [string, string]): boolean => name in configFields;
  const valueOf = (text: string): number | boolean => (/^\d+$/.test(text) ? Number(text) : text === 'yes');
  return {
    fields: Object.fromEntries(entries.filter(isField).map(([name, text]) => [name, valueOf(text)])),
    parameters: Object.fromEntries(entries.filter((entry) => !isField(entry))),
  };
}

function sentinelFields(
  topology: Topology,
  { sentinels }: ModelMembers,
  { quorums, dead }: Health,
  gaps: AssumptionCollector,
) {
  const { watched } = topology;
  const { quorums: some = [], downAfterMs = [] } = watched?.differing ?? {};
  if (some.length > 1 || downAfterMs.length > 1) gaps.assume({ key: 'same-sentinels', value: '' });
  // The world has the lowest quorum. faultLines.ts gives the others their own.
  const [lowest] = [...quorums]
    .flatMap(([name, own]) => (dead.includes(name) ? [] : own))
    .toSorted((a, b) => a - b);
  const ask = commandStep(watched ? `SENTINEL master ${watched.name}` : 'SENTINEL masters');
  const assume = (key: SettingKey, usual: AssumedDefault): number =>
    Number(gaps.assume({ key, ...usual, ask }));
  const likely = String(Math.max(Math.floor(sentinels.length / 2), usableSentinels(topology) ?? 0) + 1);
  const alternatives = [String(Math.min(99, sentinels.length + 1))];
  return {
    quorum:
      lowest ?? watched?.quorum ?? assume('quorum', { value: likely, input: number(1, 99), alternatives }),
    'down-after-milliseconds':
      watched?.downAfterMs ??
      assume('down-after-milliseconds', { value: '30000', input: number(1, 3_600_000) }),
    'failover-timeout':
      watched?.failoverTimeoutMs ??
      assume('failover-timeout', { value: '180000', input: number(1, 86_400_000) }),
    'parallel-syncs': watched?.parallelSyncs ?? 1,
  };
}
