// The present world with one setting changed: the changes that show most, offered only where they have an effect.
// Boundary: pure; i18n has their names.
import type { Config } from '../../engine/config.ts';
import type { Duration } from '../../engine/record.ts';
import { guard, patience } from './compared.ts';

const patient =
  (ms: number) =>
  ({ deployment }: Config): Partial<Config> | null =>
    deployment === 'cluster' || deployment === 'sentinel' ? { [patience[deployment]]: ms } : null;

const parameters = ({ parameters: own }: Config, more: Config['parameters']): Partial<Config> => ({
  parameters: { ...own, ...more },
});

/**
 * The one-setting variants of a world, in the order in which they are offered. Each returns the config fields
 * to change, or null if it does not apply.
 */
const changes = {
  guarded: (config) => (config.replicas > 0 ? parameters(config, guard) : null),
  patient: patient(15_000),
  hasty: patient(1000),
  noReplicas: ({ deployment }) => (deployment === 'cluster' ? { replicas: 0 } : null),
  twoReplicas: ({ deployment }) => (deployment === 'cluster' ? { replicas: 2 } : null),
  partial: ({ deployment }) => (deployment === 'cluster' ? { 'cluster-require-full-coverage': false } : null),
  distant: () => ({ latency: 50_000 as Duration }),
  logged: (config) =>
    config.deployment === 'cluster' ? null : parameters(config, { appendonly: 'yes', save: '' }),
} as const satisfies Readonly<Record<string, (config: Config) => Partial<Config> | null>>;
export type Variant = keyof typeof changes;

export const varied = (config: Config, variant: Variant): Config => ({
  ...config,
  ...changes[variant](config),
});

const sorted = (record: object): string =>
  JSON.stringify(Object.entries(record).toSorted(([a], [b]) => (a < b ? -1 : 1)));
const isSame = (one: Config, other: Config): boolean =>
  sorted({ ...one, parameters: sorted(one.parameters) }) ===
  sorted({ ...other, parameters: sorted(other.parameters) });

export const variantsOf = (config: Config): readonly Variant[] =>
  (Object.keys(changes) as Variant[]).filter((variant) => !isSame(config, varied(config, variant)));

/** The change that leads from one world to the other; null when it is none of these. */
export const variantBetween = (one: Config, other: Config): Variant | null =>
  variantsOf(one).find((variant) => isSame(varied(one, variant), other)) ?? null;
