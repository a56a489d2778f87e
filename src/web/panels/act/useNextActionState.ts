// Reads from the store the state of the run that `nextActions` needs.
import type { NextActionState } from '../../../offers/suggestions/nextActions';
import { useRunState } from '../../ui/runStores';
import { useIsServedRunOver, useIsServed } from '../../ui/runStatus';
import { useOfferContext } from './useOfferContext';

export function useNextActionState(): NextActionState {
  return {
    context: useOfferContext(),
    preset: useRunState(({ run }) => run?.preset ?? null),
    notes: useRunState(({ notes }) => notes),
    keyView: useRunState(({ keyView }) => keyView),
    isWaiting: useRunState(({ isWaiting }) => isWaiting),
    isServed: useIsServed(),
    isOver: useIsServedRunOver(),
  };
}
