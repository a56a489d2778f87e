// Turns a client's request (an exchange) into rays, which are arrows: one to the node that is asked,
// and one back if the reply is a redirect, an error or a stale value. Also words the reply.
// Boundary: pure; featuredRequest.ts decides how much of the request is shown.
import { isClientName, isTrafficName, isWorkloadName } from '../../engine/names.ts';
import { WHOLE_WORLD_SUBJECT } from '../../story/subjects/subject.ts';
import type { Subject } from '../../story/subjects/subject.ts';
import { displayName } from './abbreviations.ts';
import { parallelPath, pathLength, reversedPath } from './paths.ts';
import type { RayKind, RayShape, Tone } from './shapes.ts';
import type { Exchange, Hop, StageInput, StageTexts } from './input.ts';

export const rayTones: Readonly<Record<RayKind, Tone>> = {
  request: 'quiet',
  again: 'agreed',
  lookup: 'asking',
  delivery: 'agreed',
  stale: 'suspected',
  moved: 'redirected',
  ask: 'redirected',
  error: 'failed',
  lost: 'failed',
};

/**
 * Returns the kinds of the rays (arrows) of one hop, the outgoing one first. The kind `again` is a request
 * that follows a redirect, or has succeeded with a reply other than nil.
 */
function rayKindsOf({ how, answer }: Hop, followsRedirect: boolean): readonly RayKind[] {
  switch (how) {
    case 'waiting':
      return [followsRedirect ? 'again' : 'request'];
    case 'ok':
      return [answer === '(nil)' && !followsRedirect ? 'request' : 'again'];
    case 'stale':
      return ['request', 'stale'];
    case 'moved':
    case 'ask':
      return ['request', how];
    case 'error':
      return ['request', 'error'];
    case 'timeout':
    case 'refused':
    case 'disconnected':
      return ['lost'];
  }
}

/** Whether the request is a successful SHUTDOWN. That gets no reply: the server closes the connection. */
export const isSuccessfulShutdown = ({ text, hops }: Pick<Exchange, 'text' | 'hops'>): boolean =>
  /^SHUTDOWN\b/i.test(text) && hops.at(-1)?.how === 'disconnected';

export const isOutgoingRay = (kind: RayKind) => ['request', 'again', 'lookup', 'lost'].includes(kind);
export const isRedirectHop = (hop: Hop | undefined) => hop?.how === 'moved' || hop?.how === 'ask';
export const isRedirectRay = ({ kind }: RayShape) => kind === 'moved' || kind === 'ask';

/** How far the outgoing and the returning ray each lie from the middle line, px. */
const RAY_OFFSET_PX = 4;

/** Returns the hops to draw: the last one, and the one before it if that was a redirect. */
const shownHops = ({ hops }: Exchange) => (isRedirectHop(hops.at(-2)) ? hops.slice(-2) : hops.slice(-1));

/**
 * Returns the hop whose reply is written on the stage. A redirect is preferred to the final reply, so that a
 * still picture explains why the client asked twice.
 */
export const answeredHop = (exchange: Exchange): Hop | undefined =>
  shownHops(exchange).findLast(isRedirectHop) ?? shownHops(exchange).findLast(({ answer }) => answer !== '');

/** The line from a client to a server. */
export type RayLine = Pick<RayShape, 'path' | 'gap'>;

/** Returns a line in the direction of a ray of this kind, `aside` px to its right. */
export function lineOfKind(kind: RayKind, { path, gap }: RayLine, aside = 0): RayLine {
  const isOutgoing = isOutgoingRay(kind);
  const beside = parallelPath(path, isOutgoing ? aside : -aside);
  // A parallel line is longer or shorter in the bends, so the gap keeps its points and not its shares.
  const moved = (share: number): number =>
    (beside.lengths[path.lengths.findIndex((each) => each > share * pathLength(path) - 0.01)] ?? 0) /
    pathLength(beside);
  if (isOutgoing) return { path: beside, gap: gap && [moved(gap[0]), moved(gap[1])] };
  return { path: reversedPath(beside), gap: gap && [1 - moved(gap[1]), 1 - moved(gap[0])] };
}

/**
 * Returns the rays of a request's latest hop. Of a redirect that led to it, only the reply stays, as a faint ray.
 * `lineTo` gives the line from the client to a server, or undefined if that server is not drawn.
 */
export function requestRays(exchange: Exchange, lineTo: (server: string) => RayLine | undefined): RayShape[] {
  const { client, number } = exchange;
  const shown = shownHops(exchange);
  return shown.flatMap((hop, index) => {
    const line = lineTo(hop.to);
    if (!line) return [];
    const past = index < shown.length - 1;
    const legs = isSuccessfulShutdown(exchange) ? (['request'] as const) : rayKindsOf(hop, index > 0);
    return (past ? legs.slice(1) : legs).map((kind) => ({
      key: `${client}#${number} ${hop.to} ${hop.askedAt} ${isOutgoingRay(kind) ? 'there' : 'back'}`,
      kind,
      client,
      server: hop.to,
      past,
      ...lineOfKind(kind, line, legs.length > 1 ? RAY_OFFSET_PX : 0),
    }));
  });
}

export const masterLookupPattern = /^(SENTINEL) get-master-addr-by-name.*/i;

export type RequestDetailKind =
  | 'timeout'
  | 'refused'
  | 'disconnected'
  | 'error'
  | 'script'
  | 'wrote'
  | 'stale'
  | 'seeks'
  | 'program'
  | 'slot'
  | 'none';

interface RequestDetail {
  readonly text: string;
  readonly tone: Tone;
  readonly kind: RequestDetailKind;
}

/**
 * Returns the detail line under a command: what went wrong if it failed or read a stale value; otherwise that
 * it asks for the master, the real program that sent it, or the key's slot.
 */
export function requestDetailOf({ text, slot, hops, program }: Exchange, texts: StageTexts): RequestDetail {
  if (isSuccessfulShutdown({ text, hops })) return { kind: 'none', text: '', tone: 'quiet' };
  const last = hops.at(-1);
  switch (last?.how) {
    case 'timeout':
    case 'refused':
    case 'disconnected':
      return { kind: last.how, text: texts.hop(last.how), tone: 'failed' };
    case 'error':
      if (last.hasWritten) return { kind: 'wrote', text: texts.wroteAndFailed, tone: 'failed' };
      if (last.isScriptError) return { kind: 'script', text: texts.scriptFailed, tone: 'failed' };
      return { kind: 'error', text: texts.refused, tone: 'failed' };
    case 'stale':
      return { kind: 'stale', text: texts.stale(last.to), tone: 'quiet' };
    default:
      if (masterLookupPattern.test(text)) return { kind: 'seeks', text: texts.seeks, tone: 'quiet' };
      if (program) return { kind: 'program', text: program, tone: 'quiet' };
      if (slot === null) return { kind: 'none', text: '', tone: 'quiet' };
      return { kind: 'slot', text: texts.slot(slot), tone: 'quiet' };
  }
}

/**
 * Returns the name of the client that sent the request, or of the first client if there is no request. Null
 * for a command to a node that has not been sent yet.
 */
export const senderNameOf = (processes: readonly string[], exchange: Exchange | null): string | null =>
  (exchange
    ? exchange.client
    : processes.find((process) => isClientName(process) || isTrafficName(process))) || null;

/**
 * Returns the alternative texts for a hop's reply, each as lines, the longest first. A redirect shows the
 * name of its target instead of the address, if a server has that address.
 */
export function replyWordings(
  { answer, how }: Hop,
  { nodes, texts }: Pick<StageInput, 'nodes' | 'texts'>,
): readonly (readonly string[])[] {
  const [code = '', , address = ''] = answer.split(' ');
  if (how === 'error') return /^[A-Z]+$/.test(code) && code !== 'ERR' ? [[code]] : [[answer], [code]];
  if (how !== 'moved' && how !== 'ask') return [[answer], [answer.replace('(integer) ', '')]];
  const server = nodes.find((node) => node.address === address)?.name;
  const target = texts.redirectTo(server === undefined ? address : displayName(server), how);
  return [[`${code} ${target}`], [code, target], [code]];
}

/** The request number that marks a client library's own question to a sentinel. */
const SENTINEL_LOOKUP_NUMBER = 0;

/** The requests without their redirects. The stage tells by a request's identity whether it has changed. */
const directRequests = new WeakMap<Exchange, Exchange>();

/** Returns a request without the redirects that its client has followed. */
function withoutFollowedRedirects(exchange: Exchange): Exchange {
  const hops = exchange.hops.filter((hop, at, all) => at === all.length - 1 || !isRedirectHop(hop));
  if (hops.length === exchange.hops.length) return exchange;
  const direct = directRequests.get(exchange) ?? { ...exchange, hops };
  directRequests.set(exchange, direct);
  return direct;
}

/**
 * Returns the request if it should be drawn with arrows and text, else null. A request of the workload is
 * only drawn as one of the moving dots, unless the headline is about a request. CLIENT SETNAME is left out,
 * since the client's card shows the new name. A followed redirect is left out under a text about something else.
 */
export function requestToDraw(
  exchange: Exchange | null,
  { subject, requests, hidesConditions }: StageInput,
): Exchange | null {
  if (!exchange) return null;
  if (/^CLIENT SETNAME /i.test(exchange.text) && exchange.hops.at(-1)?.how === 'ok') return null;
  if (requests && !hidesConditions && isWorkloadName(exchange.client) && subject?.message !== 'request')
    return null;
  const isRedirectTold =
    !isWorkloadName(exchange.client) ||
    exchange.hops.some((hop) => isRedirectHop(hop) && hop.to === subject?.nodes[0]);
  return (subject?.isAboutSlots ?? isRedirectTold) ? exchange : withoutFollowedRedirects(exchange);
}

/**
 * Whether the headline is about nodes and not about a request. Background requests are then drawn without
 * text.
 */
const mutesRequests = ({ nodes, message }: Subject = WHOLE_WORLD_SUBJECT): boolean =>
  nodes.length > 0 && message !== 'request';

/** Whether the request belongs to the workload, and the headline is about the redirect that it got. */
export const isRedirectTheSubject = (
  exchange: Exchange | null,
  { subject }: Pick<StageInput, 'subject'>,
): boolean =>
  exchange !== null &&
  isTrafficName(exchange.client) &&
  subject?.message === 'request' &&
  exchange.hops.some(({ how, to }) => how === 'moved' && to === subject.nodes[0]);

/** Whether the request is drawn without text, because the headline is about something else. */
export const isRequestMuted = (
  { client, hops, number }: Exchange,
  { subject }: Pick<StageInput, 'subject'>,
): boolean =>
  mutesRequests(subject) &&
  (isTrafficName(client) ||
    number === SENTINEL_LOOKUP_NUMBER ||
    hops.length === 0 ||
    subject?.message === 'vote');

export const isSuccessfulPublish = (exchange: Exchange | null | undefined): boolean =>
  /^S?PUBLISH /i.test(exchange?.text ?? '') && exchange?.hops.at(-1)?.how === 'ok';
