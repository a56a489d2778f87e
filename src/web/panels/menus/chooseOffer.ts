// What happens when an offer is chosen in a menu of the stage, or in the field's list.
import { isInOfferGroup } from '../../../offers/actions/offer.ts';
import type { Offer } from '../../../offers/actions/offer.ts';
import { controls, useStore } from '../../store/index.ts';
import { focusStage } from '../../ui/keyboard/focus.ts';
import { performOffer } from '../act/performOffer.ts';

/**
 * Carries out an offer, and starts playback in Present or if a client or member needs time to take its steps.
 */
export function chooseOffer(offer: Offer): void {
  focusStage(); // the action may remove the thing that was clicked
  performOffer(offer);
  if (
    (isInOfferGroup('members', offer) && offer.kind !== 'add') ||
    offer.kind === 'newClient' ||
    useStore.getState().presenting
  )
    controls.play();
}
