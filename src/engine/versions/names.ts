// The versions of the server that are simulated. Boundary: traits.ts says how they differ; nothing else compares them.

export const versions = ['redis-7.0', 'redis-8.8', 'valkey-9.1'] as const;
export type Version = (typeof versions)[number];

/** The version of a run that names none. */
export const DEFAULT_VERSION: Version = 'redis-7.0';

/** Where an upgrade leads, if nothing else is chosen. */
export const NEWEST_VERSION: Version = 'valkey-9.1';

export const isVersion = (text: unknown): text is Version => versions.some((version) => version === text);

/** A table that is built for each version when it is first asked for. */
export function perVersion<T>(build: (version: Version) => T): (version: Version) => T {
  const built: Partial<Record<Version, T>> = {};
  return (version) => (built[version] ??= build(version));
}

/** A row of the table of traits: the value for each version. */
export const row = <const T>(redis70: T, redis88: T, valkey91: T): Readonly<Record<Version, T>> => ({
  'redis-7.0': redis70,
  'redis-8.8': redis88,
  'valkey-9.1': valkey91,
});
