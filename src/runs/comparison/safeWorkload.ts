// Tells whether a workload has caught up with servers that have settled. Boundary: reads only.
import { slotTableOf, workloadIn } from '../../engine/index.ts';
import type { Simulation } from '../../engine/index.ts';
import { WORKLOAD } from '../../engine/names.ts';
import { waitingIn } from './requestLog.ts';
import { TICK_US } from './trial.ts';

/** The client's timeout must be so many times as long as a message or a tick takes. */
const TIMEOUT_MARGIN = 10;

/**
 * Whether no more requests will fail while the servers stay as they are. A client that sends few requests may
 * learn of a failover long after it, and reads from replicas, a pool or a short timeout may fail at any time.
 */
export function isWorkloadSafe(simulation: Simulation): boolean {
  const { state: run, config } = simulation;
  const client = workloadIn(run);
  if (!client) return true;
  const slowestUs = Math.max(TICK_US, config.latency + config.jitter + config['command-time']);
  if (client.readFrom !== 'master' || client.pool || client.timeout < TIMEOUT_MARGIN * slowestUs)
    return false;
  if (waitingIn({ run, config }, 'none').some((madeAt) => run.now - madeAt > TICK_US)) return false;
  const { nodes, clients } = simulation.survey();
  const targets = slotTableOf(run, WORKLOAD)?.ranges.map(({ server }) => server) ?? [
    clients.find(({ name }) => name === WORKLOAD)?.master,
  ];
  return targets.every((target) =>
    nodes.some(({ name, process, role }) => name === target && process === 'up' && role === 'master'),
  );
}
