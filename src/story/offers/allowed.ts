// The actions that the author of a figure allows, as offers: lines of a transcript. Pure.
import type { Action } from '../../engine/record';
import { cutTest } from '../state/cuts';
import type { NodeView } from '../state/run';
import { withMasters } from '../../runs/transcript/masterOf';
import type { Servers } from '../../runs/transcript/masterOf';
import { isMistake } from '../../runs/transcript/script';
import { parseActionLine } from '../../runs/transcript/timed';
import type { Offer, OfferContext } from './offer';
import { offersFor, offersForAll } from './offers';
import { hasSeat, withoutConnection } from '../../engine/names';

export interface Allowed {
  readonly action: Action;
  /** The node at which its button stands, or null. */
  readonly node: string | null;
}

/** Lines are read as in a transcript; figureMistakes.ts reports the wrong ones. `listed` are the names of servers that the world lists. */
export function readAllowed(
  lines: readonly string[],
  listed: readonly string[] = [],
  servers: Servers = { nodes: [], deployment: 'cluster' },
): readonly Allowed[] {
  return lines.flatMap((line) => {
    const written = parseActionLine(line, listed);
    if (isMistake(written)) return [];
    const action = withMasters(written, () => servers);
    return typeof action === 'string' ? [] : { action, node: placeOf(action) };
  });
}

function placeOf(action: Action): string | null {
  if ('id' in action && hasSeat(action.id)) return withoutConnection(action.id);
  return action.type === 'cut' && action.from.length === 1 ? (action.from[0] ?? null) : null;
}

/** What a process can undergo only in some states: then the page's own offers tell whether it makes sense now. */
const ofState: ReadonlySet<Action['type']> = new Set(['kill', 'unplug', 'restart', 'freeze', 'thaw']);

/** The actions that make sense now, in the author's order. */
export function possible(allowed: readonly Allowed[], context: OfferContext): readonly Allowed[] {
  const offers: readonly Offer[] = [
    ...context.nodes.flatMap((node: NodeView) => offersFor(node, context)),
    ...offersForAll(context),
  ];
  const isOffered = (action: Action): boolean =>
    offers.some(
      ({ actions: [first, ...more] }) =>
        more.length === 0 && first && isSame(plainly(first), plainly(action)),
    );
  return allowed.filter(({ action }) => {
    if (action.type === 'cut') return wouldCut(action, context);
    return action.type === 'heal'
      ? wouldHeal(action, context)
      : !ofState.has(action.type) || isOffered(action);
  });
}

function wouldCut(
  { from, to, oneWay }: Extract<Action, { type: 'cut' }>,
  { cuts, nodes }: OfferContext,
): boolean {
  const isCut = cutTest(cuts);
  const named = (side: readonly string[]) => (side.includes('*') ? nodes.map(({ name }) => name) : side);
  return named(from).some((a) => named(to).some((b) => a !== b && !(isCut(a, b) && (oneWay || isCut(b, a)))));
}

function wouldHeal(
  { from = ['*'], to = ['*'] }: Extract<Action, { type: 'heal' }>,
  { cuts, nodes }: OfferContext,
): boolean {
  const meets = (named: readonly string[], side: readonly string[]): boolean =>
    named.some(
      (each) =>
        each === '*' ||
        side.includes(each) ||
        nodes.some(({ name, zone }) => zone === each && side.includes(name)),
    );
  return cuts.some(
    (cut) => (meets(from, cut.from) && meets(to, cut.to)) || (meets(from, cut.to) && meets(to, cut.from)),
  );
}

/** A restart makes sense wherever and as whatever version it is to be. */
function plainly(action: Action): Action {
  if (action.type !== 'restart') return action;
  const { ip: _ip, port: _port, bus: _bus, version: _version, ...rest } = action;
  return rest;
}

const isSame = (one: Action, other: Action): boolean => JSON.stringify(one) === JSON.stringify(other);
