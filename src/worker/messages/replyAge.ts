// The rules on the age of a reply that the worker and the scene share. Pure.
import type { RequestHop } from '../protocol';

/**
 * The time within which a reply counts as arriving. One that is due later may not have left its server yet.
 */
export const REPLY_ARRIVAL_US = 10_000;

/**
 * A workload's redirect is replaced after this much virtual time, read or not, since the owner that it names
 * may have changed.
 */
const REDIRECT_HOLDS_US = 3_000_000;

type Hops = readonly Pick<RequestHop, 'how' | 'askedAt'>[];

/** Whether `hops` has a redirect that is over three virtual seconds older than the last hop of `next`. */
export function isRedirectOutdated(hops: Hops, next: Hops): boolean {
  const redirect = hops.findLast(({ how }) => how === 'moved' || how === 'ask');
  return redirect !== undefined && (next.at(-1)?.askedAt ?? 0) - redirect.askedAt > REDIRECT_HOLDS_US;
}
