// The key that fills a server's queue. Boundary: reads the requests that wait, not the settings of the workload.
import { queuedFor, workloadIn } from '../../client/observe';
import type { ProcessRecord, RunState } from '../../kernel/state';
import type { Request } from '../../server/messages';

/** A key is hot from this share of the waiting requests on. A few requests can have it by chance. */
const HOT = { share: 1 / 3, requests: 8 } as const;

/** In the server's input, and in the workload's pool. */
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
