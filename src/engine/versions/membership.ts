// The traits of membership, shard ids and open slots. Boundary: values only; a rule reads them where it is.
import { row } from './names';

export const membershipTraits = {
  /** S29. A shard has an id, which a replaced master keeps. */
  shardIds: row(false, true, true),
} as const;
