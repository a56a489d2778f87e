// The text of an offer's button, which is the same wherever it is shown. It warns of data loss unless the
// offer is a deliberate fault or is known to be safe. If two worlds are compared, that must hold in both.
// It also warns of an outage. Pure.
import type { OfferTexts } from '../../i18n/texts/stage/offers.ts';
import { findCounterpartOffer } from './counterpart.ts';
import { isNoOpInOtherWorld } from './noOp.ts';
import { offerKinds } from '../actions/kinds.ts';
import type { ComparedWorld, Offer, OfferContext } from '../actions/offer.ts';
import { mayStopWrites, restartsAsCluster } from '../risks/outages.ts';
import { precautionOffers } from '../available/rescues.ts';
import { isOfferSafe, meetsUnsureFailover } from './safety.ts';

const mayLoseData = (offer: Offer, context: OfferContext): boolean =>
  !isOfferSafe(offer, context) || meetsUnsureFailover(offer, context);

/** Whether the offer is meant to cause a fault, such as a kill, so that its button needs no warning of data loss. */
function isDeliberateFault({ kind, who }: Offer, context: OfferContext): boolean {
  // A freeze that is meant to save writes needs a warning, since it may fail to.
  if (kind === 'freeze')
    return !precautionOffers(context).some((one) => one.kind === kind && one.who === who);
  return offerKinds[kind].isFault === true;
}

/**
 * Whether the offer needs a warning of data loss in the second of two compared worlds. The same actions may
 * be harmful there, or not be offered at all. A deliberate fault goes without a warning only if it is a
 * deliberate fault in both worlds.
 */
function warnsInOther(
  offer: Offer,
  isOwnFault: boolean,
  own: OfferContext,
  compared: ComparedWorld,
): boolean {
  if (offerKinds[offer.kind].isFault || isNoOpInOtherWorld(offer, own, compared.context)) return false;
  // Its steps wait only for the world in front, and a sentinel that is asked too early loses writes.
  if (offer.steps && own.deployment === 'sentinel') return true;
  const same = findCounterpartOffer(offer, compared);
  const other = compared.context;
  // These actions mean the same in every world.
  if (
    !same &&
    [
      'faster',
      'processor',
      'keepAof',
      'moreTraffic',
      'moreData',
      'job',
      'lessTraffic',
      'followMaster',
      'split',
      'makeCluster',
      'newSentinels',
    ].includes(offer.kind)
  )
    return mayLoseData(offer, other);
  if (!same) return !isOwnFault;
  return !(isOwnFault && isDeliberateFault(same, other)) && mayLoseData(same, other);
}

/** Whether the offer may stop writes in its own world, or in one that is compared with it. */
function mayStopWritesInEither(offer: Offer, context: OfferContext): boolean {
  const { compared } = context;
  return (
    mayStopWrites(offer, context) ||
    (compared !== undefined &&
      mayStopWrites(findCounterpartOffer(offer, compared) ?? offer, compared.context))
  );
}

/**
 * Returns the label of an offer's button. It warns of data loss unless the offer is known to be safe or is a
 * deliberate fault, and names the world if only one of two compared worlds is at risk. It also warns if the
 * offer interrupts the service, or may stop writes.
 */
export function offerText(offer: Offer, context: OfferContext, texts: OfferTexts): string {
  const plain = texts.names[offer.kind](offer);
  const name = restartsAsCluster(offer, context) ? texts.interrupting(plain) : plain;
  const { compared } = context;
  const isOwnFault = isDeliberateFault(offer, context);
  const warns = !isOwnFault && mayLoseData(offer, context);
  const stops = mayStopWritesInEither(offer, context);
  if (compared && warns !== warnsInOther(offer, isOwnFault, context, compared))
    return texts.costlyIn(stops ? texts.stopping(name, false) : name, warns ? compared.own : compared.other);
  if (stops) return texts.stopping(name, warns);
  return warns ? texts.costly(name) : name;
}
