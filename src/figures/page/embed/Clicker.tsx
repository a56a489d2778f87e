// Decides what a presentation clicker's keys do in a figure with `present`: they step from mark to mark.
// Without marks, they step between turning points, as in the playground's Present mode.
import { useEffect } from 'react';
import { NEWS_US, restAfter } from '../../../runs/timeline/results.ts';
import { usePressHandler } from '../../../web/panels/present/usePressHandler.ts';
import { useClickerPress } from '../../../web/panels/present/useClickerPress.ts';
import { controls, frames, useLive, useStore } from '../../../web/store/index.ts';
import { clickerHandlers, noClickerHandlers } from '../../../web/store/figure/clickerHandlers.ts';
import type { ClickerHandlers } from '../../../web/store/figure/clickerHandlers.ts';
import { isScripted } from './figureEnd.ts';
import { glideOrJump, jumpAndPause } from './glide.ts';

/**
 * Returns the clicker's handlers for the next and the previous stop. `stops` are the start of the run and its
 * marks, in µs. A second press during a glide jumps straight to the mark.
 */
function stepsBetweenMarks(stops: readonly number[], now: number): ClickerHandlers {
  const next = stops.find((at) => at > now);
  const back = stops.findLast((at) => at < now && at + NEWS_US !== now);
  return {
    next: next === undefined ? null : () => glideOrJump(now, next),
    back: back === undefined ? null : () => jumpAndPause(back),
  };
}

/** Publishes the clicker's handlers for the current instant. It renders nothing. */
export function Clicker({ isEnd }: { readonly isEnd: boolean }) {
  const now = useLive(({ at }) => at);
  const playing = useStore((state) => state.playing);
  const isJumping = useStore((state) => state.isJumping);
  const next = useClickerPress({ mayAct: !isScripted(), mayEnd: true });
  const press = usePressHandler();
  useEffect(() => {
    const { from = 0, marks = [], timeline = [] } = controls.currentOpening() ?? {};
    const stops = marks.flatMap(({ at }) => (at > from ? at : []));
    const restAt =
      !playing && stops.includes(now)
        ? restAfter(now, useStore.getState().notes, [...marks, ...timeline])
        : now;
    if (restAt === now + NEWS_US) jumpAndPause(restAt);
    const steps =
      stops.length > 0
        ? stepsBetweenMarks([from, ...stops], now)
        : {
            next: next === 'end' ? null : () => press(next),
            back: now > from + 1000 ? () => controls.skip(true) : null,
          };
    const restingAt = !playing && !isJumping && frames.current()?.at === now ? now : null;
    clickerHandlers.setState({ ...steps, ...(isEnd && { next: null }), restingAt });
  });
  useEffect(() => () => clickerHandlers.setState(noClickerHandlers), []);
  return null;
}
