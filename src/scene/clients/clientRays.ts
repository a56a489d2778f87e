// Computes a client's rays (its arrows to servers), and the callout: the one reply that is written at a ray
// instead of on the card. Pure.
import { isTrafficName } from '../../engine/names.ts';
import {
  answeredHop,
  lineOfKind,
  masterLookupPattern,
  replyWordings,
  requestDetailOf,
  requestRays,
} from '../diagram/requestRays.ts';
import type { RayLine } from '../diagram/requestRays.ts';
import type { ClientShape, RayKind, RayShape } from '../diagram/shapes.ts';
import type { Exchange, Hop, StageInput } from '../diagram/input.ts';
import type { ClientContent } from './chooseClients.ts';
import { commandWordings, masterNamedInReply } from './commandWordings.ts';

/**
 * Returns all rays of a client: its question to a sentinel, its request, and a Pub/Sub message that it gets.
 * `lineTo` gives the line from the card to a server or sentinel, or undefined if that is not drawn.
 */
export function clientRays(
  { name, isSender, lookup, delivery }: ClientContent,
  exchange: Exchange | null,
  lineTo: (server: string) => RayLine | undefined,
): RayShape[] {
  const singleRay = (kind: RayKind, server: string): RayShape[] => {
    const line = lineTo(server);
    const key = `${name} ${kind} ${server} ${exchange?.number}`;
    return line ? [{ key, kind, client: name ?? '', server, past: false, ...lineOfKind(kind, line) }] : [];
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

function lookupWordings(lookup: Hop, input: StageInput): RayCallout['wordings'] {
  const parts = [input.texts.seeks, `→ ${masterNamedInReply(lookup, input)}`];
  return [[parts.join(' ')], parts];
}

/**
 * Returns the alternative texts of a command that starts at the clients' box, with its outcome. There are none
 * for the workload, or in the playground, where the field or the terminal has the answer.
 */
function guestWordings(command: Exchange, input: StageInput): RayCallout['wordings'] {
  const hop = command.hops.at(-1);
  if (!hop || input.isPlayground || isTrafficName(command.client)) return [];
  const commands = commandWordings(command).map((parts) => parts.join(' '));
  if (hop.how === 'waiting') return commands.map((text) => [text]);
  const outcome = hop.answer || requestDetailOf(command, input.texts).text;
  return [...commands.map((text) => [text, `→ ${outcome}`]), [outcome]];
}

/**
 * Returns the text to write at one of a client's rays: a redirect, an error, a command or reply that the card
 * does not show, or else the question to a sentinel. Null if there is none of these.
 */
export function rayCalloutOf(
  { isSender, command, hidesCommand, lookup }: ClientContent,
  { lines }: ClientShape,
  rays: readonly RayShape[],
  input: StageInput,
): RayCallout | null {
  if (!isSender || !command) return null;
  const answered = answeredHop(command);
  const ray = rays.findLast(({ server }) => server === (answered ?? command.hops.at(-1))?.to);
  const atRay = (wordings: RayCallout['wordings']) => (ray && wordings.length > 0 ? { ray, wordings } : null);
  if (masterLookupPattern.test(command.text))
    return hidesCommand && answered?.how === 'ok' ? atRay(lookupWordings(answered, input)) : null;
  if (hidesCommand && (!answered || answered.how === 'ok')) return atRay(guestWordings(command, input));
  if (answered && ray && (answered.how !== 'ok' || lines.every(({ kind }) => kind !== 'reply')))
    return atRay(replyWordings(answered, input));
  const lookupRay = rays.find(({ kind }) => kind === 'lookup');
  return lookup && lookupRay ? { ray: lookupRay, wordings: lookupWordings(lookup, input) } : null;
}
