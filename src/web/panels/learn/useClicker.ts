// The keys of a presenter's remote control in a lesson: on to the answer of the scene, then to the next step; and back.
import { useEffect } from 'react';
import { useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { isFree } from '../../ui/keys';
import type { LocatedStep } from './lessons';
import { check, goTo, run, toEnd } from './moves';
import { goOn } from './Next';
import type { After } from './Next';
import { updateStepState, stepStateAt } from './stepState';

function forward(place: LessonPlace, { step }: LocatedStep, after: After): void {
  const { phase, hints } = stepStateAt(place);
  if (step.challenge && hints < step.challenge.hints.length) updateStepState(place, { hints: hints + 1 });
  else if (!step.challenge && step.does && phase === 'asked') void run(place);
  else if (!step.challenge && step.question && phase === 'asked') check(place);
  else if (phase === 'playing') toEnd(place);
  else goOn(place, after);
}

const ways: Readonly<Record<string, 'on' | 'back'>> = {
  PageDown: 'on',
  ArrowRight: 'on',
  PageUp: 'back',
  ArrowLeft: 'back',
};

export function useClicker(place: LessonPlace, located: LocatedStep | null, after: After): void {
  const on = useStore((state) => state.presenting);
  useEffect(() => {
    if (!on || !located) return;
    const onKey = (event: KeyboardEvent) => {
      const way = ways[event.key];
      const isChoosing = event.target instanceof HTMLInputElement && event.key.startsWith('Arrow');
      if (!way || isChoosing || !isFree(event)) return;
      event.preventDefault(); // without a lesson, these keys move time
      if (way === 'on') forward(place, located, after);
      else if (place.step > 1) void goTo({ ...place, step: place.step - 1 });
    };
    addEventListener('keydown', onKey, { capture: true });
    return () => removeEventListener('keydown', onKey, { capture: true });
  }, [on, place, located, after]);
}
