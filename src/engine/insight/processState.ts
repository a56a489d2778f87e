// What one process is right now, at a fraction of the cost of a survey. Boundary: reads only.
import { isServer } from '../checkers/world';
import { iAmMaster } from '../cluster/cluster';
import type { NodeState } from '../cluster/cluster';
import type { ProcessRecord } from '../kernel/state';
import { isReplica } from '../server';
import type { ServerProcess } from '../server/state';

export type ProcessState = 'master' | 'replica' | 'up' | 'frozen' | 'dead';

/**
 * Returns a running server's role, or else the status of the process. A running process that is no server is
 * `up`.
 */
export function processStateOf({ status, kind, state }: ProcessRecord): ProcessState {
  if (status !== 'up' || !isServer(kind)) return status;
  const isMaster =
    kind === 'node' ? iAmMaster((state as NodeState).cluster) : !isReplica((state as ServerProcess).server);
  return isMaster ? 'master' : 'replica';
}
