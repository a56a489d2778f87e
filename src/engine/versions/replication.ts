// The traits of replication, persistence and Sentinel. Boundary: values only; a rule reads them where it is.
import { row } from './names';

export const replicationTraits = {
  /** R27. The RDB version of its files, full copies and DUMP payloads. */
  rdbFormat: row(10, 14, 80),
  /** R27. It reads its own format, and those of Redis up to this one. */
  readsRdbUpTo: row(10, 14, 11),
  /** R28. The format of a full copy for a replica that has not announced a version which reads the master's own. */
  fallbackRdbFormat: row(null, null, 11),
  /** R28. A replica says REPLCONF version. */
  announcesVersion: row(false, false, true),
  /** R29. A replica looks at the format of a full copy before it drops its data. */
  checksCopyFirst: row(false, false, true),
} as const;
