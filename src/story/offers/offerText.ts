// The text of an offer's button, the same wherever it stands. It warns of lost data unless the offer is a fault or known to be safe,
// in both worlds if two are compared. Pure.
import type { OfferTexts } from '../../i18n/offers';
import { counterpartOf } from './counterpart';
import { isIdleIn } from './idle';
import { offerKinds } from './kinds';
import { serverNamed } from './offer';
import type { ComparedWorld, Offer, OfferContext } from './offer';
import { precautions } from './rescues';
import { isSafe } from './safety';

/** The offer does harm on purpose, and its name says so. That includes a slower processor and less memory. */
function isFault({ kind, who, amount }: Offer, context: OfferContext): boolean {
  const node = serverNamed(context, who);
  if (node && kind === 'processor') return amount > node.commandTime;
  if (node && kind === 'memory') return amount > 0 && amount < (node.maxmemory || Infinity);
  // A freeze that is meant to save writes must say if it may not.
  if (kind === 'freeze') return !precautions(context).some((one) => one.kind === kind && one.who === who);
  return offerKinds[kind].isFault === true;
}

/** In the other world the same actions may be harmful, or no offer at all. A fault's name speaks only for a fault. */
function warnsInOther(
  offer: Offer,
  isOwnFault: boolean,
  own: OfferContext,
  compared: ComparedWorld,
): boolean {
  if (offerKinds[offer.kind].isFault || isIdleIn(offer, own, compared.context)) return false;
  const same = counterpartOf(offer, compared);
  const other = compared.context;
  // These actions mean the same in every world.
  if (
    !same &&
    ['faster', 'moreTraffic', 'moreData', 'split', 'makeCluster', 'newSentinels'].includes(offer.kind)
  )
    return !isSafe(offer, other);
  if (!same) return !isOwnFault;
  return !(isOwnFault && isFault(same, other)) && !isSafe(same, other);
}

export function offerText(offer: Offer, context: OfferContext, texts: OfferTexts): string {
  const name = texts.names[offer.kind](offer);
  const { compared } = context;
  const isOwnFault = isFault(offer, context);
  const warns = !isOwnFault && !isSafe(offer, context);
  if (compared && warns !== warnsInOther(offer, isOwnFault, context, compared))
    return texts.costlyIn(name, warns ? compared.own : compared.other);
  return warns ? texts.costly(name) : name;
}
