// Begins an atomic slot migration on a node. Source: SPEC A1.
import type { Instant } from '../../kernel/time.ts';
import type { ClusterState } from '../cluster.ts';
import { slotsIn } from '../slots.ts';
import { createFlow } from './limits.ts';
import type { Task } from './shapes.ts';

export function addTask(
  cluster: ClusterState,
  given: Pick<Task, 'id' | 'end' | 'ranges' | 'peer' | 'phase' | 'why'>,
  now: Instant,
): Task {
  cluster.migrations ??= { count: 0, current: [], past: [], handover: null };
  const task: Task = {
    ...given,
    number: ++cluster.migrations.count,
    slots: slotsIn(given.ranges),
    connection: null,
    error: '',
    failure: null,
    retries: 0,
    createdAt: now,
    startedAt: given.phase === 'new' ? null : now,
    changedAt: now,
    heardAt: now,
    pause: null,
    snapshot: null,
    sent: 0,
    flow: createFlow(),
    isListed: false,
    held: [],
    arrivals: [],
  };
  cluster.migrations.current = [task, ...cluster.migrations.current];
  return task;
}
