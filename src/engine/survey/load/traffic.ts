// The requests and evictions of the last moment, for a picture. Source: SPEC V9. Boundary: reads only, on request.
import { serverOf } from '../../availability/condition';
import { isServer } from '../../checkers/world';
import { workloadIn } from '../../client/observe';
import type { ClientState } from '../../client/state';
import { ENTRY, TRACED_US } from '../../client/trace';
import { listenerAt } from '../../kernel/state';
import type { RunState } from '../../kernel/state';
import type { TracedRequest, TrafficView } from '../view';
import { meterOf } from '../observers';

/** A server is slow from this command time on, µs. */
const SLOW_US = 1000;
/** It has much to do if all requests of a second would take it so long, µs. */
const MUCH_US = 100_000;

export function isHeavy(run: RunState): boolean {
  const client = workloadIn(run);
  if (!client?.workload) return false;
  const times = run.processes.flatMap((each) =>
    isServer(each.kind) ? serverOf(each).serviceTime.command : [],
  );
  const slowest = Math.max(...times);
  return client.pool !== null || slowest >= SLOW_US || slowest * client.workload.rate >= MUCH_US;
}

function requestsOf(run: RunState, { trace, nodes }: ClientState): TracedRequest[] {
  const names = nodes.map((link) => run.processes[listenerAt(run, link)]?.name ?? link.name);
  const requests: TracedRequest[] = [];
  for (let entry = 0; entry < trace.length; entry += ENTRY) {
    const [at = 0, node = 0, slot = 0, failure] = trace.slice(entry, entry + ENTRY);
    if (run.now - at <= TRACED_US)
      requests.push({ at, server: names[node] ?? '', slot, hasFailed: failure === 1 });
  }
  return requests;
}

export function trafficIn(run: RunState): TrafficView {
  const client = workloadIn(run);
  return {
    requests: client && isHeavy(run) ? requestsOf(run, client) : [],
    evicted: meterOf(run).samples.flatMap(({ evicted }) => evicted),
  };
}
