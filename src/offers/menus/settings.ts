// The settings of all servers, of one, and of the client: which ones a deployment has, their choices, and the
// actions that apply a choice. Pure.
import { configFields } from '../../engine/config.ts';
import type { Config } from '../../engine/config.ts';
import { ALL_SERVERS } from '../../engine/names.ts';
import type { Action } from '../../engine/record.ts';
import type { Version } from '../../engine/versions/index.ts';
import type { ClientSettingName, SettingName, SettingValues } from '../../i18n/texts/stage/menus.ts';
import type { OfferTexts } from '../../i18n/texts/stage/offers.ts';
import { wouldLackReplicas } from '../risks/outages.ts';
import { formatMemorySize, parseMemorySize } from '../../story/state/memorySize.ts';
import { micros } from '../actions/offer.ts';
import type { OfferContext } from '../actions/offer.ts';
import { sentinelMasterName } from '../available/slotlessOffers.ts';
import { DEFAULT_SAVE_POINTS } from '../../story/state/settingText.ts';
import { defaultOf, numericSettings } from './numericSettings.ts';
import { isUp } from '../../story/state/run.ts';

/** What the choices of the settings depend on. */
export interface SettingsContext extends Pick<OfferContext, 'deployment' | 'config'> {
  readonly sentinels: readonly unknown[];
  readonly servers: readonly { readonly memory: number; readonly maxmemory: number }[];
}

const MB = 1 << 20;
const REAL_COMMAND_TIME = '10';
const POOL_CONNECTIONS = 4;

const settingsByDeployment: Readonly<Record<Config['deployment'], readonly SettingName[]>> = {
  standalone: ['disk', 'fsync', 'memory', 'speed'],
  replication: ['minReplicas', 'maxLag', 'backlog', 'disk', 'fsync', 'memory', 'speed'],
  sentinel: ['downAfter', 'quorum', 'minReplicas', 'maxLag', 'disk', 'fsync', 'memory', 'speed'],
  cluster: ['nodeTimeout', 'coverage', 'minReplicas', 'maxLag', 'disk', 'fsync', 'memory', 'speed'],
};

/** Turns the append-only file on, and leaves the snapshots as they are. */
export const WITH_AOF: SettingValues = { appendonly: 'yes' };

const isOfSentinels = (name: SettingName): boolean => name === 'downAfter' || name === 'quorum';

/** Returns the names of the settings that this kind of deployment has for `target`: all servers, or one. */
export function settingsIn({ deployment }: SettingsContext, target = ALL_SERVERS): readonly SettingName[] {
  const names = settingsByDeployment[deployment];
  return target === ALL_SERVERS || deployment !== 'sentinel'
    ? names
    : ['priority', ...names.filter((name) => !isOfSentinels(name))];
}

/** The config field of each setting of the client. */
const clientFields = {
  clientTimeout: 'client-timeout',
  clientRetry: 'client-retry',
  clientDiscovery: 'client-discovery',
  cacheTtl: 'cache-ttl',
  databaseRate: 'database-rate',
  databaseTimeout: 'database-timeout',
} as const satisfies Record<ClientSettingName, keyof Config>;

const isClientSetting = (name: SettingName): name is ClientSettingName => name in clientFields;

/**
 * Returns the names of the client's settings, with those of the cache if that is its job. A client can find a new
 * master only through sentinels or a cluster.
 */
export const clientSettingsIn = ({ config, deployment }: SettingsContext): readonly ClientSettingName[] => [
  'clientTimeout',
  'clientRetry',
  ...(deployment === 'sentinel' || deployment === 'cluster' ? (['clientDiscovery'] as const) : []),
  ...(config?.app === 'cache' ? (['cacheTtl', 'databaseRate', 'databaseTimeout'] as const) : []),
];

/** Returns the present values of the client's settings. */
export const clientSettingValues = (config: Config): SettingValues =>
  Object.fromEntries(
    Object.values(clientFields).map((field) => {
      const value = config[field];
      return [field, value === true ? 'yes' : value === false ? 'no' : `${value}`];
    }),
  );

/** Converts a setting's text to the value of a config field. */
const fieldValueOf = (text: string): number | boolean | string =>
  /^\d+$/.test(text) ? Number(text) : text === 'yes' || text === 'no' ? text === 'yes' : text;

const choicesForParameter = (parameter: string, ...values: readonly (string | number)[]): SettingValues[] =>
  values.map((value) => ({ [parameter]: `${value}` }));

const presetsOf = (parameter: string) => (): SettingValues[] =>
  choicesForParameter(parameter, ...(numericSettings[parameter]?.presets ?? []));

/**
 * Returns the choices for `maxmemory`: no limit, or a limit with or without eviction. The limit is the
 * highest that any server has now. If no server has one, it is what the fullest server uses now, plus room
 * for the backlog and for more keys.
 */
function memoryChoices({ servers }: SettingsContext): SettingValues[] {
  const used = Math.max(0, ...servers.map(({ memory }) => memory));
  const limit = Math.max(0, ...servers.map((server) => server.maxmemory));
  const maxmemory = formatMemorySize(limit || Math.ceil(used / MB + (servers.length > 1 ? 1.5 : 0.5)) * MB);
  return [
    { maxmemory: '0', 'maxmemory-policy': 'noeviction' },
    { maxmemory, 'maxmemory-policy': 'allkeys-lru' },
    { maxmemory, 'maxmemory-policy': 'noeviction' },
  ];
}

const choices: Readonly<Record<SettingName, (context: SettingsContext) => SettingValues[]>> = {
  nodeTimeout: presetsOf('cluster-node-timeout'),
  coverage: () => choicesForParameter('cluster-require-full-coverage', 'yes', 'no'),
  downAfter: presetsOf('down-after-milliseconds'),
  quorum: ({ sentinels }) => choicesForParameter('quorum', ...sentinels.map((_, at) => at + 1)),
  priority: presetsOf('replica-priority'),
  minReplicas: presetsOf('min-replicas-to-write'),
  maxLag: presetsOf('min-replicas-max-lag'),
  backlog: () => choicesForParameter('repl-backlog-size', '16kb', '1mb', '16mb'),
  disk: () => [
    { save: '', appendonly: 'no' },
    { save: DEFAULT_SAVE_POINTS, appendonly: 'no' },
    { save: '5 1', appendonly: 'no' },
    WITH_AOF,
  ],
  fsync: () => choicesForParameter('appendfsync', 'always', 'everysec', 'no'),
  memory: memoryChoices,
  speed: () => choicesForParameter('command-time', REAL_COMMAND_TIME, 5000, 10_000),
  clientTimeout: presetsOf('client-timeout'),
  clientRetry: () => choicesForParameter('client-retry', 'yes', 'no'),
  clientDiscovery: () => choicesForParameter('client-discovery', 'auto', 'fixed'),
  cacheTtl: presetsOf('cache-ttl'),
  databaseRate: presetsOf('database-rate'),
  databaseTimeout: presetsOf('database-timeout'),
};

/** Returns the values among which the user can choose for a setting. */
export const settingChoices = (name: SettingName, context: SettingsContext): SettingValues[] =>
  choices[name](context);

/**
 * Returns the size of the workload's connection pool for a speed setting; 0 means no pool. Without a pool, a
 * queue would form in a slowed server and keep it from answering its peers.
 */
const poolSizeFor = (values: SettingValues): number =>
  values['command-time'] === REAL_COMMAND_TIME ? 0 : POOL_CONNECTIONS;

export const isNothingOnDisk = ({ save, appendonly }: SettingValues): boolean =>
  save === '' && appendonly === 'no';

/** Returns the action that deletes data files. A restart would load them even with persistence turned off. */
export const eraseFiles = (target: string): Action => ({ type: 'erase', id: target });

/** Returns the actions that apply a setting to `target` in a running world: all servers, or one. */
export function settingActions(
  name: SettingName,
  values: SettingValues,
  context: OfferContext,
  target = ALL_SERVERS,
): Action[] {
  if (isClientSetting(name))
    return [{ type: 'workload', [name]: fieldValueOf(values[clientFields[name]] ?? '') }];
  const pairs = Object.entries(values).flat();
  const command = (...argv: readonly string[]): Action => ({ type: 'command', id: target, argv });
  if (isOfSentinels(name)) return [command('SENTINEL', 'SET', sentinelMasterName(context), ...pairs)];
  const isAnyRunning = context.servers.some(isUp); // otherwise the setting is refused, so the files must stay
  if (name !== 'speed')
    return [
      ...(isNothingOnDisk(values) && isAnyRunning ? [eraseFiles(target)] : []),
      command('CONFIG', 'SET', ...pairs),
      command('CONFIG', 'REWRITE'),
    ];
  const connections = poolSizeFor(values);
  const keepsPool = target !== ALL_SERVERS || connections === context.config?.connections;
  return [
    ...(keepsPool ? [] : [{ type: 'workload', connections } as const]),
    { type: 'cpu', id: target, commandTime: micros(Number(values['command-time'])) },
  ];
}

/**
 * Whether changing a setting now might lose data. During a cut, a freeze or a slow link, any setting may
 * start a failover, or let a master that is about to be replaced take writes. A dead server's file may
 * be the last copy of its keys.
 */
export const maySettingLoseData = (
  { cuts, nodes, servers }: OfferContext,
  values: SettingValues = {},
): boolean =>
  (isNothingOnDisk(values) && servers.some(({ process }) => process === 'dead')) ||
  cuts.length > 0 ||
  nodes.some((node) => node.process === 'frozen' || (isUp(node) && node.relations.slowTo.length > 0));

interface TargetedSetting {
  readonly values: SettingValues;
  /** The name of a server, or `ALL_SERVERS`. */
  readonly target: string;
}

/** Whether a server would then have fewer replicas than it needs to take writes. */
export const maySettingStopWrites = ({ values, target }: TargetedSetting, context: OfferContext): boolean =>
  context.servers
    .filter(({ name }) => target === ALL_SERVERS || name === target)
    .some((node) => wouldLackReplicas(node, Number(values['min-replicas-to-write'] ?? 0), context));

/** Returns the label of a button that applies a setting to `target`, with the warnings that it needs. */
export function withSettingWarnings(
  label: string,
  setting: TargetedSetting,
  context: OfferContext,
  texts: OfferTexts,
): string {
  if (Object.values(clientFields).some((field) => field in setting.values)) return label; // it changes no server
  const mayLoseData = maySettingLoseData(context, setting.values);
  if (maySettingStopWrites(setting, context)) return texts.stopping(label, mayLoseData);
  return mayLoseData ? texts.costly(label) : label;
}

/** Whether these values are Redis's defaults. */
export const areDefaults = (values: SettingValues, version?: Version): boolean =>
  Object.entries(values).every(([parameter, value]) => {
    const usual = defaultOf(parameter, version);
    return usual === value || parseMemorySize(usual ?? '') === parseMemorySize(value);
  });

/** Returns the values of a setting whose first parameter gets a typed number. A speed is typed as a rate. */
export function withTypedValue(name: SettingName, values: SettingValues, typed: number): SettingValues {
  const [parameter = ''] = Object.keys(values);
  if (name === 'speed') return { [parameter]: `${Math.round(1_000_000 / typed)}` };
  const isSize = typed > 0 && numericSettings[parameter]?.kind === 'size';
  return { ...values, [parameter]: isSize ? formatMemorySize(typed) : `${typed}` };
}

/** Whether an action changes this setting for all servers, or for the client. */
export const isChangeOf = (name: SettingName, values: SettingValues, action: Action): boolean =>
  name === 'speed'
    ? (action.type === 'cpu' && action.id === '*') || 'connections' in action
    : (action.type === 'workload' && name in action) ||
      (name === 'disk' && action.type === 'erase') ||
      (action.type === 'command' &&
        action.id === '*' &&
        action.argv.some((word) => Object.hasOwn(values, word)));

/** Returns the configuration of the same world with the setting applied from time 0. */
export function withSetting(config: Config, name: SettingName, values: SettingValues): Config {
  const entries = Object.entries(values);
  const fields = entries
    .filter(([parameter]) => parameter in configFields)
    .map(([field, value]) => [field, fieldValueOf(value)] as const);
  const parameters = Object.fromEntries(entries.filter(([parameter]) => !(parameter in configFields)));
  return {
    ...config,
    ...Object.fromEntries(fields),
    ...(name === 'speed' && { connections: poolSizeFor(values) }),
    parameters: { ...config.parameters, ...parameters },
  };
}
