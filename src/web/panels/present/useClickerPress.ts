// Asks `nextActions` what the next press of a presentation clicker does: play on, take an action, or end the scenario.
import { useStore as useZustand } from 'zustand';
import { isRunGoingOn } from '../../../offers/suggestions/guideProgress.ts';
import { nextActions } from '../../../offers/suggestions/nextActions.ts';
import type { ClickerPlace, ClickerPress } from '../../../offers/suggestions/nextActions.ts';
import { beside, useLive, useStore } from '../../store/index.ts';
import { useIsComparing } from '../../store/runs/openRuns.ts';
import { useNextActionState } from '../act/useNextActionState.ts';

export function useClickerPress(allowed: Pick<ClickerPlace, 'mayAct' | 'mayEnd'>): ClickerPress {
  const state = useNextActionState();
  const timeline = useStore(({ strip }) => strip.actions);
  const isComparing = useIsComparing();
  const isComparedRunWaiting = useZustand(beside.state, ({ isWaiting }) => isWaiting);
  const isAnyRunWaiting = state.isWaiting || (isComparing && isComparedRunWaiting);
  const isGoingOn = useLive(({ at }) => isRunGoingOn(at, timeline, { ...state, isWaiting: isAnyRunWaiting }));
  return nextActions(state, { place: 'clicker', isRunGoingOn: isGoingOn, ...allowed });
}
