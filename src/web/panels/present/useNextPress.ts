// What the large button of a slide does now: play on, take an action, or open the next topic.
import { useStore as useZustand } from 'zustand';
import { keyPrompt } from '../../../story/offers/keyOffers';
import { goesOn, nextPress } from '../../../story/offers/clicker';
import type { Offer } from '../../../story/offers/offer';
import { beside, useLive, useStore } from '../../store';
import { useOfferContext } from '../act/useOfferContext';

export function useNextPress(): Offer | 'continue' | 'end' {
  const context = useOfferContext();
  const notes = useStore((state) => state.notes);
  const preset = useStore(({ run }) => run?.preset ?? null);
  const view = useStore((state) => state.keyView);
  const { actions } = useStore((state) => state.strip);
  const isOtherWaiting = useZustand(beside.state, (state) => state.isWaiting);
  const isWaiting = useStore((state) => state.isWaiting || (state.comparing && isOtherWaiting));
  if (useLive(({ at }) => goesOn(at, actions, isWaiting)) || context.nodes.length === 0) return 'continue';
  return keyPrompt(view, context, notes) ?? nextPress(context, { preset, notes }) ?? 'end';
}
