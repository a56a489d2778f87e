// The fields of "Build your own", and the config that they give: a base world with what the user has changed. Pure.
import { isConfigError, parseConfig } from '../../../engine/config.ts';
import type { Config, ConfigError } from '../../../engine/config.ts';
import type { Deployment, FormField } from '../../../i18n/index.ts';
import { parseTypedNumber } from '../../ui/controls/parseTypedNumber.ts';
import { serversIn } from '../../../design/stageWorld.ts';

export const persistenceChoices = ['nothing', 'rdb', 'aof'] as const;
type PersistenceChoice = (typeof persistenceChoices)[number];
const persistenceDirectives: Readonly<Record<PersistenceChoice, Config['parameters']>> = {
  nothing: { save: '', appendonly: 'no' },
  rdb: { save: '5 1', appendonly: 'no' },
  aof: { save: '', appendonly: 'yes' },
};

export type NumberField = Exclude<FormField, 'persistence' | 'distribution'> & (keyof Config | 'maxmemory');

/** The texts that the user has entered, by field. */
export type Edits = Readonly<Partial<Record<FormField, string>>>;
/** The zones that the user has chosen, by server. '' means none. */
export type ChosenZones = Readonly<Record<string, string>>;

const commonFields: readonly NumberField[] = [
  'rate',
  'maxmemory',
  'command-time',
  'latency',
  'keys',
  'preload',
  'reads',
  'loss',
  'duplicate',
  'connections',
];
/** The fields that are fractions in the engine, and percentages in the form. */
const percentFields: ReadonlySet<string> = new Set(['reads', 'loss', 'duplicate'] satisfies NumberField[]);
/**
 * The number fields of each deployment. The first few are visible, and the rest are in a collapsed section.
 */
export const fieldsByDeployment: Readonly<Record<Deployment, readonly NumberField[]>> = {
  standalone: commonFields,
  replication: ['replicas', ...commonFields, 'zones'],
  sentinel: [
    'replicas',
    'sentinels',
    'quorum',
    'down-after-milliseconds',
    'failover-timeout',
    ...commonFields,
    'zones',
  ],
  cluster: ['masters', 'replicas', 'cluster-node-timeout', ...commonFields, 'zones'],
};
/** The initial values when the user switches to a deployment other than the current one. */
const deploymentDefaults: Readonly<Record<Deployment, Partial<Config>>> = {
  standalone: { masters: 1, replicas: 0 },
  replication: { masters: 1, replicas: 2 },
  sentinel: { masters: 1, replicas: 2, 'down-after-milliseconds': 5000 },
  cluster: { masters: 3, replicas: 1 },
};
/** The fields that say which servers there are, and where. Changing one deals the roles anew. */
const shapeFields: readonly FormField[] = ['masters', 'replicas', 'sentinels', 'zones'];

/** Returns the world that the form begins with for a deployment. */
export function baseFor(stage: Config, deployment: Deployment): Config {
  const zones = stage.zones || new Set(stage.servers.flatMap(({ zone }) => zone ?? [])).size;
  if (deployment === stage.deployment) return { ...stage, zones };
  const fresh = { servers: [], spares: 0, formed: true, zones: deployment === 'standalone' ? 0 : zones };
  return { ...stage, ...fresh, deployment, ...deploymentDefaults[deployment] };
}

const MB = 1024 * 1024;
const bytesPerUnit: Readonly<Record<string, number>> = {
  k: 1e3,
  kb: 1024,
  m: 1e6,
  mb: MB,
  g: 1e9,
  gb: 1024 * MB,
};

/** Returns a field's text before the user changes it. `maxmemory` is a line of redis.conf, and is shown in MB. */
export function initialText(field: FormField, config: Config): string {
  const { save, appendonly, maxmemory = '0' } = config.parameters;
  if (field === 'persistence') return appendonly === 'yes' ? 'aof' : save === '' ? 'nothing' : 'rdb';
  if (field !== 'maxmemory')
    return String(
      percentFields.has(field) ? Math.round(Number(config[field]) * 10_000) / 100 : config[field],
    );
  const bytes = parseInt(maxmemory) * (bytesPerUnit[maxmemory.replace(/^\d+/, '').toLowerCase()] ?? 1);
  return String(Math.round((bytes / MB) * 1000) / 1000);
}

/** Parses a field as a number. Other text is returned as it is, so that the error message can quote it. */
function parseField(field: FormField, text: string): number | string {
  const number = parseTypedNumber(text.trim());
  if (!Number.isFinite(number)) return text.trim();
  return percentFields.has(field) ? number / 100 : number;
}

function linesOf(field: 'persistence' | 'maxmemory', text: string): Config['parameters'] {
  if (field === 'persistence') return persistenceDirectives[text as PersistenceChoice];
  const megabytes = parseField(field, text) || 0;
  const isFraction = typeof megabytes === 'number' && !Number.isInteger(megabytes);
  return { maxmemory: isFraction ? String(Math.round(megabytes * MB)) : `${megabytes}mb` };
}

/**
 * Returns `base` with the fields that were changed, or the first invalid one. A changed setting holds for all
 * servers. With another number of servers, those that remain keep their zones, versions and settings.
 */
export function configOf(base: Config, edits: Edits, zones: ChosenZones): Config | ConfigError {
  const fields: Record<string, unknown> = {};
  const lines: Record<string, string> = {};
  for (const [field, text] of Object.entries(edits) as [FormField, string][]) {
    if (text === initialText(field, base)) continue;
    if (field === 'persistence' || field === 'maxmemory') Object.assign(lines, linesOf(field, text));
    else fields[field] = parseField(field, text);
  }
  const unchanged = (own: Config['parameters']) =>
    Object.fromEntries(Object.entries(own).filter(([name]) => !(name in fields || name in lines)));
  const isReshaped = shapeFields.some((field) => field in fields);
  const config = parseConfig({
    ...base,
    ...fields,
    ...(isReshaped && { spares: 0, formed: true }),
    parameters: { ...unchanged(base.parameters), ...lines },
    servers: isReshaped ? [] : base.servers.map((one) => ({ ...one, parameters: unchanged(one.parameters) })),
  });
  const isAsCounted = !isReshaped || base.servers.length === 0;
  if (isConfigError(config) || (isAsCounted && Object.keys(zones).length === 0)) return config;
  const servers = serversIn(config).map((one) => {
    const own = base.servers.find(({ name }) => name === one.name);
    const { zone } = own && !('zones' in fields) ? own : one;
    return {
      ...one,
      ...(own && { parameters: unchanged(own.parameters), ...(own.version && { version: own.version }) }),
      zone: (zones[one.name] ?? zone) || null,
    };
  });
  return parseConfig({ ...config, servers });
}
