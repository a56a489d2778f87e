// Reads from the store the state of the run that `nextActions` needs.
import type { NextActionState } from '../../../offers/suggestions/nextActions.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useIsServedRunOver, useIsServed } from '../../ui/run/runStatus.ts';
import { useOfferContext } from './useOfferContext.ts';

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
