// Builds the state of a new client. Boundary: state.ts has its types.
import { noFailures } from './latestFailures.ts';
import type { ReadFrom } from '../actions/ranges.ts';
import { NO_NOTE } from '../kernel/process.ts';
import { ZERO } from '../kernel/time.ts';
import type { Duration } from '../kernel/time.ts';
import { SLOTS } from '../server/keyspace/slot.ts';
import { NO_JOB } from './applicationState.ts';
import type { JobSettings } from './applicationState.ts';
import { createGroup } from './groupState.ts';
import type { GroupOptions } from './groupState.ts';
import { createLink } from './state.ts';
import type { ClientState, KnownNode, Pool, Workload } from './state.ts';

export interface ClientOptions {
  readonly kind: 'cluster' | 'plain' | 'workload';
  /** The nodes known from the start. For a plain client, its node. */
  readonly seeds: readonly KnownNode[];
  /** Slot -> index in `seeds`, or -1. Without it no slot is known. */
  readonly slotTable?: Int16Array;
  readonly timeout: Duration;
  readonly retries?: boolean;
  readonly isFixed?: boolean;
  readonly group?: GroupOptions;
  readonly readFrom?: ReadFrom;
  readonly replicas?: ClientState['replicas'];
  readonly pool?: Pick<Pool, 'size' | 'timeout'> | undefined;
  readonly workload?: Pick<Workload, 'rate' | 'keys' | 'reads'> &
    Partial<Pick<Workload, 'distribution' | 'naming' | 'hasOneList' | 'valueSize' | keyof JobSettings>>;
}

const createWorkload = (settings: ClientOptions['workload']): Workload => ({
  distribution: 'uniform',
  naming: 'app',
  valueSize: 0,
  ...NO_JOB,
  ...(settings ?? { rate: 0, keys: 1, reads: 0 }),
  octaves: [],
  since: ZERO,
  due: 0,
  writes: 0,
});

export function createClient({
  kind,
  seeds,
  slotTable,
  timeout,
  retries = true,
  isFixed = false,
  group,
  readFrom = 'master',
  replicas = new Map(),
  pool,
  workload,
}: ClientOptions): ClientState {
  return {
    kind: kind === 'cluster' ? 'client' : kind,
    timeout,
    retries,
    isFixed,
    nodes: seeds.map(createLink),
    sessions: new Map(),
    transaction: null,
    listening: { channels: [], patterns: [], shardChannels: [] },
    table: slotTable?.slice() ?? new Int16Array(kind === 'plain' ? 0 : SLOTS).fill(-1),
    exchanges: new Map(),
    newest: 0,
    expiring: 0,
    offline: [[], []],
    droppedAt: null,
    latestFailures: noFailures(),
    spentAt: null,
    watching: false,
    refreshing: -1,
    refreshedAt: null,
    group: group ? createGroup(group, isFixed) : null,
    readFrom,
    replicas,
    pool: pool ? { ...pool, queues: new Map() } : null,
    application: null,
    trace: [],
    lastMaster: -1,
    oldTable: null,
    workload: kind === 'workload' ? createWorkload(workload) : null,
    why: NO_NOTE,
    requests: 0,
    redirects: 0,
    errors: 0,
    errorsBy: new Map(),
    writesSent: 0,
    writesAcknowledged: 0,
    wroteInTransaction: false,
    wroteAt: -1,
    answeredFrom: ZERO,
    failed: [],
  };
}
