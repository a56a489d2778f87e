// The list behind a menu's "More": every action on a node or on the whole world, and its filter. Pure.
import { offerGroups } from '../../i18n/texts/stage/offers';
import { nodeMenuOffers } from './nodeMenu';
import { isInOfferGroup } from '../actions/offer';
import type { Offer } from '../actions/offer';
import { menuOnlyOffersForNode, offersForNode, offersForWorld } from '../available/offers';
import { isRetired } from '../../story/state/servers';
import type { NodeView } from '../../story/state/run';
import { shardCutOffers } from './entries';
import type { ShardCutContext } from './entries';

/**
 * The most entries of one kind in the "More" list. In a large cluster, a node could replicate any of hundreds
 * of masters.
 */
const MAX_ENTRIES_PER_KIND = 6;

/** Returns a key that tells an offer from the others in one menu. */
export const offerId = ({ kind, who, whom, amount }: Offer): string => `${kind} ${who} ${whom} ${amount}`;

/** Returns the offers without duplicates, in the order of their groups. */
function distinctByGroup(offers: readonly Offer[]): readonly Offer[] {
  const distinct = [...new Map(offers.map((offer) => [offerId(offer), offer])).values()];
  return offerGroups.flatMap((group) => distinct.filter((offer) => isInOfferGroup(group, offer)));
}

/**
 * Returns every action on a node, or on the whole world if `node` is null. A server that was removed is not
 * drawn, so its actions count as the world's.
 */
export function allOffersFor(node: NodeView | null, context: ShardCutContext): readonly Offer[] {
  if (node)
    return distinctByGroup([
      ...nodeMenuOffers(node, context, null),
      ...offersForNode(node, context),
      ...menuOnlyOffersForNode(node, context),
      ...shardCutOffers(context).filter(({ who }) => who === node.name),
    ]);
  const retired = context.servers.filter((server) => isRetired(server, context));
  return distinctByGroup([
    ...offersForWorld(context),
    ...retired.flatMap((server) => offersForNode(server, context)),
  ]);
}

/** The entries of a menu's "More" list, and the number of matches left out by `MAX_ENTRIES_PER_KIND`. */
export interface MoreEntries {
  readonly offers: readonly Offer[];
  readonly omitted: number;
}

/**
 * Chooses the entries of a menu's "More" list. Without a filter, it lists the offers that are not in
 * `firstLevel`. With a filter, it lists the offers whose search text contains every word of the filter.
 */
export function moreEntries(
  all: readonly Offer[],
  firstLevel: readonly Offer[],
  filter: string,
  searchTextOf: (offer: Offer) => string,
): MoreEntries {
  const words = normalize(filter).split(/\s+/).filter(Boolean);
  const shown = new Set(firstLevel.map(offerId));
  const matches =
    words.length === 0
      ? all.filter((offer) => !shown.has(offerId(offer)))
      : [...firstLevel.filter((offer) => !all.some((one) => offerId(one) === offerId(offer))), ...all].filter(
          (offer) => hasWords(searchTextOf(offer), words),
        );
  const counts = new Map<string, number>();
  const offers = matches.filter(({ kind }) => {
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return (counts.get(kind) ?? 0) <= MAX_ENTRIES_PER_KIND;
  });
  return { offers, omitted: matches.length - offers.length };
}

/** Normalizes a text for searching. NFKD splits Korean syllables, so that a half-typed syllable matches. */
const normalize = (text: string): string => text.normalize('NFKD').toLowerCase();

function hasWords(text: string, words: readonly string[]): boolean {
  const normal = normalize(text);
  const whole = normal.split(/[^a-z0-9]+/);
  // A server's name must match as a whole, or n1 could not be told from n10 to n19.
  return words.every((word) => (/^[ns]\d+$/.test(word) ? whole.includes(word) : normal.includes(word)));
}
