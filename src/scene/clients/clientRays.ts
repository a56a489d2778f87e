// Computes a client's rays (its arrows to servers), and the callout: the one reply that is written at a ray
// instead of on the card. Pure.
import {
  answeredHop,
  isOutgoingRay,
  requestRays,
  masterLookupPattern,
  replyWordings,
} from '../diagram/requestRays';
import type { Point } from '../diagram/geometry';
import type { ClientShape, RayKind, RayShape } from '../diagram/shapes';
import type { Exchange, StageInput } from '../diagram/input';
import type { ClientContent } from './chooseClients';
import { masterNamedInReply } from './commandWordings';

/**
 * Returns all rays of a client: its question to a sentinel, its request, and a Pub/Sub message that it gets.
 * `lineTo` gives the line from the card to a server or sentinel, or undefined if that is not drawn.
 */
export function clientRays(
  { name, isSender, lookup, delivery }: ClientContent,
  exchange: Exchange | null,
  lineTo: (server: string) => readonly [Point, Point] | undefined,
): RayShape[] {
  const singleRay = (kind: RayKind, server: string): RayShape[] => {
    const line = lineTo(server);
    if (!line) return [];
    const [from, to] = isOutgoingRay(kind) ? line : [line[1], line[0]];
    return [{ key: `${name} ${kind} ${server} ${exchange?.number}`, kind, server, from, to, past: false }];
  };
  return [
    ...(lookup ? singleRay('lookup', lookup.to) : []),
    ...(isSender && exchange ? requestRays(exchange, lineTo) : []),
    ...(delivery ? singleRay('delivery', delivery.from) : []),
  ];
}

export interface RayCallout {
  readonly ray: RayShape;
  /** The alternative texts, each as lines, the longest first. */
  readonly wordings: readonly (readonly string[])[];
}

/**
 * Returns the text to write at one of a client's rays: a redirect, an error, a reply for which the card has
 * no room, or else the question to a sentinel. Null if there is none of these.
 */
export function rayCalloutOf(
  { isSender, command, lookup }: ClientContent,
  { lines }: ClientShape,
  rays: readonly RayShape[],
  input: StageInput,
): RayCallout | null {
  if (!isSender || !command || masterLookupPattern.test(command.text)) return null;
  const hop = answeredHop(command);
  const ray = rays.findLast(({ server }) => server === hop?.to);
  if (hop && ray && (hop.how !== 'ok' || lines.every(({ kind }) => kind !== 'reply')))
    return { ray, wordings: replyWordings(hop, input) };
  const lookupRay = rays.find(({ kind }) => kind === 'lookup');
  if (!lookup || !lookupRay) return null;
  const parts = [input.texts.seeks, `→ ${masterNamedInReply(lookup, input)}`];
  return { ray: lookupRay, wordings: [[parts.join(' ')], parts] };
}
