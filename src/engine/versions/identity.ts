// The traits of what a server says about itself. Boundary: values only; a rule reads them where it is.
import { row } from './names';

export const identityTraits = {
  /** The project that makes the server. */
  product: row('Redis', 'Redis', 'Valkey'),
  /** The release that was measured. */
  release: row('7.0.15', '8.8.0', '9.1.0'),
  /** Heartbeat extensions that came after the fork. Two dialects misread each other. */
  busDialect: row(null, 'redis', 'valkey'),
} as const;
