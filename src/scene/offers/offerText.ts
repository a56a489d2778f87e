// The text of an offer's button, the same wherever it stands. It warns of lost writes unless the offer is a fault or known to be safe. Pure.
import type { OfferKind, OfferTexts } from '../../i18n/offers';
import { serverNamed } from './offer';
import type { Offer, OfferContext } from './offer';
import { precautions } from './rescues';
import { isSafe } from './safety';

const faults: ReadonlySet<OfferKind> = new Set(['kill', 'cutOff', 'unplug', 'stallDisk']);

/** It does harm on purpose, and its name says so. That includes a slower processor and less memory. */
function isFault({ kind, who, amount }: Offer, context: OfferContext): boolean {
  const node = serverNamed(context, who);
  if (node && kind === 'processor') return amount > node.commandTime;
  if (node && kind === 'memory') return amount > 0 && amount < (node.maxmemory || Infinity);
  // A freeze that is meant to save writes must say if it may not.
  if (kind === 'freeze') return !precautions(context).some((one) => one.kind === kind && one.who === who);
  return faults.has(kind);
}

export function offerText(offer: Offer, context: OfferContext, texts: OfferTexts): string {
  const name = texts.names[offer.kind](offer);
  return isFault(offer, context) || isSafe(offer, context) ? name : texts.costly(name);
}
