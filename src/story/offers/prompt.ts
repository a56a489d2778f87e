// The page's suggestion at a node of the scene, as an offer: the first step of the world's guide, until a person has
// done something. Pure.
import { isAction } from '../../engine/actions/notes';
import { hasPool } from '../state/run';
import type { RunView } from '../state/run';
import { guideOf, isWatched, scriptOf } from '../state/guide';
import { fits } from './next';
import { usedFirst } from './offer';
import type { Offer, OfferContext } from './offer';
import { offersFor, offersForAll } from './offers';

type Seen = Pick<RunView, 'notes'> & { readonly preset: string | null };

/** A master, if possible one with a replica. */
function victimIn(context: OfferContext): string | null {
  const servers = usedFirst(context);
  const masters = servers.filter(
    ({ role, process, slots }) => role === 'master' && process === 'up' && slots.length > 0,
  );
  const followed = masters.find(({ name }) => servers.some(({ master }) => master === name));
  return (followed ?? masters[0])?.name ?? null;
}

export function promptIn(context: OfferContext, { notes, preset }: Seen): Offer | null {
  if (isWatched(preset) || hasPool(context.config)) return null;
  const script = scriptOf(preset);
  if (context.blockers.length > 0 || notes.some((note) => isDone(note) && !script.has(note.at))) return null;
  const [step = { kind: 'kill' as const, who: victimIn(context) ?? '' }] = guideOf(preset)?.steps ?? [];
  const node = context.nodes.find(({ name, zone }) => name === step.who || zone === step.who);
  if (!node || step.kind !== 'kill') return null; // repairs are suggested only when something is broken
  const offers = node.name === step.who ? offersFor(node, context) : offersForAll(context);
  return offers.find(fits(step)) ?? null;
}

/** The node at which the button stands; for a zone, the first one in it. */
export const placeOf = ({ who }: Offer, { nodes }: OfferContext): string =>
  nodes.find(({ name, zone }) => name === who || zone === who)?.name ?? who;

/** A changed link or an opened terminal does not count. */
const isDone = (note: RunView['notes'][number]): boolean =>
  isAction(note) && note.type !== 'linkChanged' && note.type !== 'typed' && note.type !== 'hungUp';
