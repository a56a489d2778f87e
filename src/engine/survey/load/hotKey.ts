// The key that fills a server's queue. Boundary: reads the requests that wait, not the settings of the workload.
import { queuedFor, workloadIn } from '../../client/observe';
import type { ProcessRecord, RunState } from '../../kernel/state';
import type { Request } from '../../server/messages';

/**
 * The thresholds for a hot key: its share of the waiting requests, and their least number. A few requests can
 * have that share by chance.
 */
const HOT = { share: 1 / 3, requests: 8 } as const;

/** Returns the requests that wait for a server, in its input and in the workload's pool. */
function requestsFor(run: RunState, { backlog, addresses }: ProcessRecord): Request[] {
  const client = workloadIn(run);
  const queued = new Set(queuedFor(client, addresses.client).map(({ exchange }) => exchange));
  return [
    ...backlog.flatMap((input) =>
      input.type === 'message' && input.message.kind === 'request' ? (input.message as Request) : [],
    ),
    ...(client?.exchanges ?? []).flatMap(({ number, request }) => (queued.has(number) ? request : [])),
  ];
}

export function hotKeyOf(run: RunState, process: ProcessRecord): string | null {
  const counts = new Map<string, number>();
  const waiting = requestsFor(run, process);
  for (const { argv } of waiting) {
    const [command, key = ''] = argv;
    if (command === 'GET' || command === 'SET') counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  for (const [key, count] of counts)
    if (count >= Math.max(HOT.requests, HOT.share * waiting.length)) return key;
  return null;
}
