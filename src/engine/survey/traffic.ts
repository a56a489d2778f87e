// The requests and evictions of the last moment, for a picture. Source: SPEC V9. Boundary: reads only, on request.
import { serverOf } from '../availability/condition';
import { isServer } from '../checkers/world';
import { workloadIn } from '../client/observe';
import type { ClientState } from '../client/state';
import { ENTRY, TRACED_US } from '../client/trace';
import { listenerAt } from '../kernel/state';
import type { RunState } from '../kernel/state';
import type { TracedRequest, TrafficView } from './loadView';
import { meterOf } from './observers';

/** A server is slow from this command time on. It has much to do if all requests would take a tenth of its time. Both in µs. */
const [SLOW_US, MUCH_US] = [1000, 100_000];

function isHeavy({ processes }: RunState, { pool, workload }: ClientState): boolean {
  const times = processes.flatMap((each) => (isServer(each.kind) ? serverOf(each).serviceTime.command : []));
  const slowest = Math.max(...times);
  return pool !== null || slowest >= SLOW_US || slowest * (workload?.rate ?? 0) >= MUCH_US;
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
  const isShown = client !== undefined && isHeavy(run, client);
  return {
    isHeavy: isShown,
    requests: isShown ? requestsOf(run, client) : [],
    evicted: meterOf(run).samples.flatMap(({ evicted }) => evicted),
  };
}
