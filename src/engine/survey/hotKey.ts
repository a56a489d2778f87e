// The key that fills a server's queue. Boundary: reads the requests that wait, not the settings of the workload.
import type { ProcessRecord } from '../kernel/state';
import type { Request } from '../server/messages';

/** A key is hot from this share of the waiting requests on. A few requests can have it by chance. */
const HOT = { share: 1 / 3, requests: 8 } as const;

export function hotKeyOf({ backlog }: ProcessRecord): string | null {
  const counts = new Map<string, number>();
  let waiting = 0;
  for (const input of backlog) {
    if (input.type !== 'message' || input.message.kind !== 'request') continue;
    const [command, key = ''] = (input.message as Request).argv;
    waiting += 1;
    if (command === 'GET' || command === 'SET') counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  for (const [key, count] of counts) if (count >= Math.max(HOT.requests, HOT.share * waiting)) return key;
  return null;
}
