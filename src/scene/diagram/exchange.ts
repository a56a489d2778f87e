// The client's request as rays: out to the node that it asks, and back if the answer is a redirect, an error or an old value.
// Boundary: pure; one exchange in, shapes out. showcase.ts decides how much of it is shown.
import { isTrafficName, isWorkloadName } from '../../engine/names';
import { wholeWorld } from '../../story/headline/subject';
import type { Subject } from '../../story/headline/subject';
import type { Circle, Point } from './geometry';
import { shownName } from './marks';
import { pointAt, straight } from './paths';
import type { RayKind, RayShape, Tone } from './shapes';
import type { Exchange, Hop, StageInput, StageTexts } from './stage';
import type { TypeScale } from './type';

export const toneOf: Readonly<Record<RayKind, Tone>> = {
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

function kindsOf({ how }: Hop, isSentOn: boolean): readonly RayKind[] {
  switch (how) {
    case 'waiting':
      return [isSentOn ? 'again' : 'request'];
    case 'ok':
      return ['again'];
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

/** A SHUTDOWN that works has no answer: the server closes the connection. */
export const isShutDown = ({ text, hops }: Pick<Exchange, 'text' | 'hops'>): boolean =>
  /^SHUTDOWN\b/i.test(text) && hops.at(-1)?.how === 'disconnected';

export const isOutward = (kind: RayKind) => ['request', 'again', 'lookup', 'lost'].includes(kind);
const isSentOn = (hop: Hop | undefined) => hop?.how === 'moved' || hop?.how === 'ask';

/** The distance between two rays of one node, px. */
const aside = 5;

/** The last two nodes that were asked: the one that redirected, and the one that answered. */
const shownHops = ({ hops }: Exchange) => (isSentOn(hops.at(-2)) ? hops.slice(-2) : hops.slice(-1));

/** The hop whose answer is in the pill. A redirect stays there, so that a still explains the second question. */
export const answeredHop = (exchange: Exchange): Hop | undefined =>
  shownHops(exchange).findLast(isSentOn) ?? shownHops(exchange).findLast(({ answer }) => answer !== '');

/** `lineTo` gives the line from the client to a server, if that is on the stage. */
export function raysAlong(
  exchange: Exchange,
  lineTo: (server: string) => readonly [Point, Point] | undefined,
): RayShape[] {
  const shown = shownHops(exchange);
  return shown.flatMap((hop, index) => {
    const line = lineTo(hop.to);
    if (!line) return [];
    const kinds = isShutDown(exchange) ? (['request'] as const) : kindsOf(hop, index > 0);
    return kinds.map((kind, back) => {
      const [start, end] = isOutward(kind) ? line : [line[1], line[0]];
      const [from = start, to = end] = straight(start, end, kinds.length > 1 ? aside : 0).points;
      const key = `${exchange.client}#${exchange.number} ${hop.to} ${hop.askedAt} ${isOutward(kind) ? 'there' : 'back'}`;
      const step = 1 + 2 * index + back;
      return {
        key,
        kind,
        server: hop.to,
        past: false,
        from,
        to,
        ...(isSentOn(shown[0]) && step <= 3 && { step }),
      };
    });
  });
}

export const seeksMaster = /^(SENTINEL) get-master-addr-by-name.*/i;

export type DetailKind =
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

interface Detail {
  readonly text: string;
  readonly tone: Tone;
  readonly kind: DetailKind;
}

/** What became of the request, if it failed or was stale; else the real program that sent it, or the key's slot. */
export function detailOf({ text, slot, hops, program }: Exchange, texts: StageTexts): Detail {
  if (isShutDown({ text, hops })) return { kind: 'none', text: '', tone: 'quiet' };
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
      if (seeksMaster.test(text)) return { kind: 'seeks', text: texts.seeks, tone: 'quiet' };
      if (program) return { kind: 'program', text: program, tone: 'quiet' };
      if (slot === null) return { kind: 'none', text: '', tone: 'quiet' };
      return { kind: 'slot', text: texts.slot(slot), tone: 'quiet' };
  }
}

/** The client that has sent the request in the middle, or without one the first client. A command to a node has none until it is sent. */
export const clientIn = (processes: readonly string[], exchange: Exchange | null): string | null =>
  (exchange ? exchange.client : processes.find((process) => /^(?:[cw]\d+|clients)$/.test(process))) || null;

/** The wordings of an answer as lines, the longest first. A redirect names the server at its address, if there is one. */
export function wordingsOf(
  { answer, how }: Hop,
  { nodes, texts }: Pick<StageInput, 'nodes' | 'texts'>,
): readonly (readonly string[])[] {
  const [code = '', , address = ''] = answer.split(' ');
  if (how === 'error') return /^[A-Z]+$/.test(code) && code !== 'ERR' ? [[code]] : [[answer], [code]];
  if (how !== 'moved' && how !== 'ask') return [[answer], [answer.replace('(integer) ', '')]];
  const server = nodes.find((node) => node.address === address)?.name;
  const target = texts.redirectTo(server === undefined ? address : shownName(server), how);
  return [[`${code} ${target}`], [code, target], [code]];
}

/** The number of a step stands to the right of its ray, where the opposite ray is not. */
export function stepBadge({ from, to, stepAt = 0.5 }: RayShape, { mono }: TypeScale): Circle {
  const r = mono * 0.68;
  return { ...pointAt(straight(from, to, r + 1), stepAt), r };
}

/** The number of a client library's own question to a sentinel. */
const LOOKUP = 0;

/** A redirect to the server that has just been promoted. */
function findsNewMaster(
  hops: readonly Hop[],
  { subject, nodes }: Pick<StageInput, 'subject' | 'nodes'>,
): boolean {
  if (subject?.message !== 'redirect') return false;
  const address = nodes.find(({ name }) => name === subject.nodes[0])?.address;
  return hops.some(({ how, answer }) => how === 'moved' && answer.endsWith(` ${address}`));
}

/** A request of the workload is a dot in its stream, unless the headline is about it. A new name shows on the client's card. */
export function spelledOut(
  exchange: Exchange | null,
  { subject, nodes, requests, hidesConditions }: StageInput,
): Exchange | null {
  if (/^CLIENT SETNAME /i.test(exchange?.text ?? '') && exchange?.hops.at(-1)?.how === 'ok') return null;
  if (!exchange || !requests || hidesConditions || !isWorkloadName(exchange.client)) return exchange;
  return subject?.message === 'request' || findsNewMaster(exchange.hops, { subject, nodes })
    ? exchange
    : null;
}

/** Whether background requests move without text. */
const mutesRequests = ({ nodes, message }: Subject = wholeWorld): boolean =>
  nodes.length > 0 && message !== 'request';

/** Whether the request is drawn without text, because the headline is about something else. */
export const isMuted = (
  { client, hops, number }: Exchange,
  { subject, nodes }: Pick<StageInput, 'subject' | 'nodes'>,
): boolean =>
  mutesRequests(subject) &&
  !findsNewMaster(hops, { subject, nodes }) &&
  (isTrafficName(client) || number === LOOKUP || hops.length === 0 || subject?.message === 'vote');

export const isPublish = (exchange: Exchange | null | undefined): boolean =>
  /^S?PUBLISH /i.test(exchange?.text ?? '') && exchange?.hops.at(-1)?.how === 'ok';
