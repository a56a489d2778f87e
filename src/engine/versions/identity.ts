// The traits of what a server says about itself. Boundary: values only; a rule reads them where it is.
import { row } from './names';

/** A list of differences from 7.0, in commands (server/specs) and in parameters (server/config). */
export type ChangeList = 'both' | 'redis' | 'valkey';

export const identityTraits = {
  /** The project that makes the server. */
  product: row('Redis', 'Redis', 'Valkey'),
  /** The release that was measured. */
  release: row('7.0.15', '8.8.0', '9.1.0'),
  /** Heartbeat extensions that came after the fork. Two dialects misread each other. */
  busDialect: row(null, 'redis', 'valkey'),
  /** The lists that hold for the version. A later one overrides an earlier one. */
  changeLists: row<readonly ChangeList[]>([], ['both', 'redis'], ['both', 'valkey']),
} as const;
