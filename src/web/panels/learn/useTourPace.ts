// Keeps the events of a tour short. The director sets the pace at first, and what is left then passes at an even speed.
import { useEffect } from 'react';
import type { Action } from '../../../engine/record';
import { MAX_SPEED, MIN_SPEED } from '../../../runs/share/query';
import { controls, frames, useStore } from '../../store';
import type { TimeRange } from './playing';

/** Wall ms. An operator's work passes evenly from the start, since the director would dwell on its first commands. */
const usual = { directedMs: 4000, restMs: 1000 };
const operation = { directedMs: 0, restMs: 3000 };

const isOperation = (action: Action): boolean =>
  action.type === 'operate' || (action.type === 'command' && /^cluster$/i.test(action.argv[0] ?? ''));

/** `range` is the event that is playing. A speed that the address has chosen stays. */
export function useTourPace(range: TimeRange | null): void {
  useEffect(() => {
    if (!range) return;
    const { begin, end } = range;
    const actions = end.timeline.slice(begin.timeline.length);
    const { directedMs, restMs } = actions.some(({ action }) => isOperation(action)) ? operation : usual;
    const { speed: before } = useStore.getState();
    let isHurried = false;
    const timer = setTimeout(() => {
      if (!useStore.getState().director) return;
      const leftMs = (end.from - (frames.current()?.at ?? begin.from)) / 1000;
      controls.speed(Math.min(MAX_SPEED, Math.max(MIN_SPEED, leftMs / restMs)));
      isHurried = true;
    }, directedMs);
    return () => {
      clearTimeout(timer);
      if (!isHurried) return;
      controls.speed(before);
      controls.director(true);
    };
  }, [range]);
}
