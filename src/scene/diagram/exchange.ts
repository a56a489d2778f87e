// The client's request as rays: out to the node that it asks, and back on the same ray, with the last answer in the one pill.
// Boundary: pure; one exchange in, shapes out. showcase.ts decides how much of it is shown.
import type { Point } from './geometry';
import { straight } from './paths';
import type { RayKind, RayShape, Tone } from './shapes';
import type { Exchange, Hop, StageTexts } from './stage';

export const toneOf: Readonly<Record<RayKind, Tone>> = {
  request: 'quiet',
  again: 'agreed',
  answer: 'agreed',
  stale: 'suspected',
  moved: 'redirected',
  ask: 'redirected',
  error: 'failed',
  lost: 'failed',
};

/** A redirect shows both directions; any other hop only the latest. */
function kindsOf({ how }: Hop, isSentOn: boolean): readonly RayKind[] {
  switch (how) {
    case 'waiting':
      return [isSentOn ? 'again' : 'request'];
    case 'ok':
      return ['answer'];
    case 'stale':
      return ['stale'];
    case 'moved':
    case 'ask':
      return ['request', how];
    case 'error':
      return ['error'];
    case 'timeout':
    case 'refused':
    case 'disconnected':
      return ['lost'];
  }
}

/** A SHUTDOWN that works has no answer: the server closes the connection. */
export const isShutDown = ({ text, hops }: Pick<Exchange, 'text' | 'hops'>): boolean =>
  /^SHUTDOWN\b/i.test(text) && hops.at(-1)?.how === 'disconnected';

export const isOutward = (kind: RayKind) => kind === 'request' || kind === 'again' || kind === 'lost';
const isSentOn = (hop: Hop | undefined) => hop?.how === 'moved' || hop?.how === 'ask';

/** The distance between two rays of one node, px. */
const aside = 5;

/** The last two nodes that were asked: the one that redirected, and the one that answered. */
const shownHops = ({ hops }: Exchange) => (isSentOn(hops.at(-2)) ? hops.slice(-2) : hops.slice(-1));

/** The hop whose answer is in the pill. */
export const answeredHop = (exchange: Exchange): Hop | undefined =>
  shownHops(exchange).findLast(({ answer }) => answer !== '');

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
    return kinds.map((kind) => {
      const [start, end] = isOutward(kind) ? line : [line[1], line[0]];
      const [from = start, to = end] = straight(start, end, kinds.length > 1 ? aside : 0).points;
      const key = `${exchange.client}#${exchange.number} ${hop.to} ${hop.askedAt} ${isOutward(kind) ? 'there' : 'back'}`;
      const past = index < shown.length - 1 && shown.at(-1)?.how === 'ok';
      return { key, kind, server: hop.to, past, from, to };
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

/** The wordings of an answer, the longest first: a redirect on one line, on two, or without the address, which its ray shows. */
export function wordingsOf({ answer, how }: Hop): readonly (readonly string[])[] {
  const [code = ''] = answer.split(' ');
  if (how === 'error' && /^[A-Z]+$/.test(code) && code !== 'ERR') return [[code]];
  if (how !== 'moved' && how !== 'ask') return [[answer]];
  const at = answer.lastIndexOf(' ');
  return [[answer], [answer.slice(0, at), answer.slice(at + 1)], [answer.slice(0, at)]];
}
