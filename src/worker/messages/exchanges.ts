// Picks the request in the middle of the stage while the run plays: a person's command first, then redirects and errors, else a
// sample every two seconds of wall time. Pure; wall time is handed in. Boundary: pausedRequest.ts picks for a paused run.
import { firstKey, keySlot, keysOf } from '../../engine';
import type { Followed, FollowedHop } from '../protocol';
import { OWN_US, endOf, isNotable, isRedirect, withoutEarlyAnswer } from './requests';
import type { Request } from './requests';

export interface Exchanges {
  shown: Request | null;
  /** Wall ms since `shown` came to the middle. */
  age: number;
  /** The next redirect is the one that the picture holds at. */
  favoured: boolean;
  /** The first hop that is shown, unless the usual ones are. */
  held: number | null;
}

/** How long each is shown: the time that it takes to read, see readMs of diagram/showcase.ts. */
const SAMPLE_MS = 2000;
const REDIRECT_MS = 3600;
/** While every request is refused, the next error waits longer. */
const ERROR_MS = 4000;
/** Real programs do not wait for the picture. Their command gives way to one that is so much later, unless it was redirected, µs. */
const PROGRAM_US = 1_500_000;
const stays = [SAMPLE_MS, ERROR_MS, REDIRECT_MS, REDIRECT_MS] as const;
/** A workload may try many nodes: only its last hops are shown. A person's command is shown whole. */
const LAST_HOPS = 2;

export const createExchanges = (shown: Request | null = null): Exchanges => ({
  shown,
  age: 0,
  favoured: false,
  held: null,
});

const isTrouble = ({ how }: FollowedHop): boolean =>
  !['waiting', 'ok', 'stale', 'moved', 'ask'].includes(how);

/** 3 a person's command, 2 a redirect or a question to a sentinel, 1 an error, 0 nothing special. */
function rankOf({ cause, number, hops }: Request): 0 | 1 | 2 | 3 {
  if (cause > 0) return 3;
  if (number === 0 || hops.some(isNotable)) return 2;
  return hops.at(-1)?.how !== 'ok' && hops.some(isTrouble) ? 1 : 0;
}

/** A workload's redirect names the owner of its own time. After so much virtual time it gives way, read or not, µs. */
const REDIRECT_HOLDS_US = 3_000_000;

type Hops = readonly Pick<FollowedHop, 'how' | 'askedAt'>[];

/** Whether the redirect among `hops` is that much older than the last of `next`. */
export function isOutdated(hops: Hops, next: Hops): boolean {
  const redirect = hops.findLast(({ how }) => how === 'moved' || how === 'ask');
  return redirect !== undefined && (next.at(-1)?.askedAt ?? 0) - redirect.askedAt > REDIRECT_HOLDS_US;
}

/** Whether a request weighs more than the one in the middle, or that one has had its time. */
function replaces(request: Request, shown: Request, age: number): boolean {
  const rank = rankOf(request);
  const before = rankOf(shown);
  const how = request.hops.at(-1)?.how;
  if (rank === 3) return request.cause >= shown.cause;
  // An answer may never come, as after Ctrl-C. One that comes late brings its command back.
  const waits = withoutEarlyAnswer(shown, request.at).hops.at(-1)?.how === 'waiting';
  if (before === 3 && waits && request.at - endOf(shown) <= OWN_US) return false;
  if (rank === 1 && how === 'waiting') return false; // a retry after an error is no news
  if (before < 3 && isOutdated(shown.hops, request.hops)) return true;
  if (before < 2 && shown.program !== undefined && request.at - shown.at >= PROGRAM_US) return true;
  return how === 'stale' || rank > before || age >= stays[before];
}

/** A real program repeats a redirected command under another id. */
const isSame = (a: Request, b: Request): boolean =>
  a.id === b.id || (a.program !== undefined && b.program !== undefined && a.number === b.number);

/** A request has changed. */
export function offer(all: Exchanges, request: Request): void {
  const { shown, age, favoured } = all;
  const last = request.hops.at(-1);
  if (favoured && last && isRedirect(last))
    Object.assign(all, createExchanges(request), { held: request.hops.length - 1 });
  // All lookups of a client have one id. Each begins its own time, so that the last one is read: it names the new master.
  else if (shown && isSame(shown, request))
    Object.assign(all, { shown: request, age: request.number === 0 ? 0 : age });
  else if (!shown || replaces(request, shown, age))
    Object.assign(all, createExchanges(request), { favoured });
}

/** Puts the next redirect in the middle, whatever stands there. */
export function favourRedirect(all: Exchanges): void {
  all.favoured = true;
}

/**
 * A workload that was refused tries one node after the other. The page shows that it was refused, and then the answer with the
 * redirect that led to it.
 */
export function playingRequest({ shown: whole, held }: Exchanges, now: number): Request | null {
  const shown = whole && withoutEarlyAnswer(whole, now);
  if (!shown || shown.cause > 0) return shown;
  const { hops } = shown;
  if (held !== null) return { ...shown, hops: hops.slice(held) };
  const failed = hops.find(isTrouble);
  const how = hops.at(-1)?.how;
  return { ...shown, hops: failed && how !== 'ok' && how !== 'stale' ? [failed] : hops.slice(-LAST_HOPS) };
}

/** A request as the page gets it. With `slotted`, keys have slots. */
export function reportRequest(request: Request, slotted: boolean): Followed {
  const { client, program, number, argv, hops, done } = request;
  const key = firstKey(argv);
  const slot = slotted && key !== null ? keySlot(key) : null;
  const keys = request.cause > 0 ? keysOf(argv) : [];
  return {
    client,
    ...(program && { program }),
    number,
    argv,
    key,
    slot,
    ...(keys.length > 0 && { keys }),
    hops,
    done,
  };
}
