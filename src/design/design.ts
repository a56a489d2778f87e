// A design: a world before it runs, as the pieces that a person places in zones. Pure.
// Boundary: world.ts turns it into a config and back, and edits.ts changes it.
import { accepts, configFields } from '../engine/config.ts';
import type { Config } from '../engine/config.ts';
import type { PlacedServer } from '../engine/servers.ts';

export const roles = ['master', 'replica', 'sentinel'] as const;
export type Role = (typeof roles)[number];

/** A server or a sentinel on the board. */
export interface Piece {
  readonly name: string;
  readonly role: Role;
  readonly zone: string;
  /** The master that was chosen for a replica. Without one, `mastersOf` deals it. */
  readonly master?: string | undefined;
  /** What else its line says, such as an address, slots or settings of its own. */
  readonly details: Partial<Omit<PlacedServer, 'name' | 'zone' | 'master'>>;
}

export interface Design {
  /** The deployment and the settings. Its servers are stale unless `isCounted`. */
  readonly config: Config;
  readonly seed: number;
  readonly zones: readonly string[];
  readonly pieces: readonly Piece[];
  /** Whether the pieces are still those that the config's numbers of masters, replicas and zones give. */
  readonly isCounted: boolean;
  /** The timeout before a failover, which stays when the deployment changes. Null for Redis's default. */
  readonly timeoutMs: number | null;
  /** Null for the majority of the sentinels. */
  readonly quorum: number | null;
  /** Whether it came without zones, and was dealt over them. It is false again after a piece has changed. */
  readonly wasDealt: boolean;
  /** Whether the latest change of pieces has made it a cluster, and removed its sentinels. */
  readonly hasLostSentinels?: boolean;
}

/** Above this, the board has counters instead of pieces, and its scorecard waits for a press. */
export const MAX_SERVERS_AS_PIECES = 12;

export const piecesWith = ({ pieces }: Pick<Design, 'pieces'>, role: Role): readonly Piece[] =>
  pieces.filter((piece) => piece.role === role);

export const hasSlots = ({ details }: Piece): boolean => (details.slots?.length ?? 0) > 0;

/** Counts the masters and the replicas. */
export const serverCount = ({ pieces }: Design): number =>
  pieces.filter(({ role }) => role !== 'sentinel').length;

export const occupiedZones = ({ zones, pieces }: Design): readonly string[] =>
  zones.filter((zone) => pieces.some((piece) => piece.zone === zone));

export const majorityOf = (count: number): number => Math.floor(count / 2) + 1;

/** The config field of the timeout before a failover, and Redis's default in ms. */
const failoverTimeouts = {
  sentinel: { field: 'down-after-milliseconds', defaultMs: 30_000 },
  cluster: { field: 'cluster-node-timeout', defaultMs: 15_000 },
  standalone: null,
  replication: null,
} as const;

export const timeoutSettingOf = ({ deployment }: Config) => failoverTimeouts[deployment];

/** Returns the timeout before a failover in ms, or null if nothing fails over. One that is too long for a cluster gives way to the default. */
export function timeoutMsOf({ config, timeoutMs }: Design): number | null {
  const setting = timeoutSettingOf(config);
  if (!setting) return null;
  return timeoutMs !== null && accepts(configFields[setting.field], timeoutMs)
    ? timeoutMs
    : setting.defaultMs;
}
