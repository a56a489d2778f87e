// The kinds of random run. A profile and a seed name one run: `npm run judge -- claims --profile lab --from 7 --seeds 1`.

export interface Profile {
  /** More persistence, min-replicas-to-write and chains of replicas. */
  readonly durable?: true;
  /** Single processes get settings of their own, and slots are assigned by hand. */
  readonly uneven?: true;
  /** The world begins with data, and most runs with faults that may destroy it. */
  readonly preloaded?: true;
  /** Masters evict keys, and clients use streams and bitmaps. */
  readonly cache?: true;
  /** Slow servers, a pool and often a small maxmemory. People change the traffic, and try the remedies. */
  readonly load?: true;
  /** The workload has a job, and the client has other settings than the usual ones. */
  readonly app?: true;
  /** A person sets the servers up in the lab. */
  readonly lab?: true;
  /** Redis 8.8 or Valkey 9.1, alone or beside 7.0, often with repl-diskless-load. */
  readonly versions?: true;
}

const ofRedis7 = {
  plain: {},
  durable: { durable: true },
  uneven: { durable: true, uneven: true },
  data: { durable: true, uneven: true, preloaded: true },
  cache: { durable: true, uneven: true, preloaded: true, cache: true },
  lab: { lab: true },
} as const satisfies Record<string, Profile>;

export type ProfileName = keyof typeof ofRedis7 | 'versions' | 'load' | 'app';
export const profileNames = [...Object.keys(ofRedis7), 'versions', 'load', 'app'] as readonly ProfileName[];

/** `versions` goes through the other profiles, eight seeds each, since eight seeds have every deployment. */
export function profileOf(name: ProfileName, seed: number): Profile {
  if (name === 'load') return { load: true };
  if (name === 'app') return { app: true };
  if (name !== 'versions') return ofRedis7[name];
  const others = Object.values(ofRedis7);
  return { ...others[Math.floor(seed / 8) % others.length], versions: true };
}
