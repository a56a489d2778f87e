// The Traffic slider of a lesson step. It appears once the step's own event is over. In a step without an
// event, it also keeps the run playing.
import { useEffect } from 'react';
import { controls, useStore } from '../../../web/store/index.ts';
import { TrafficRow } from '../../../web/panels/stage/TrafficRow.tsx';
import { keepsRunning } from '../navigation/lessons.ts';
import type { StepProps } from '../navigation/lessons.ts';

export function StepTrafficSlider({ located, state: { phase } }: StepProps) {
  const keepsPlaying = keepsRunning(located) && (phase === 'asked' || !located.step.does);
  const opened = useStore((state) => state.opened);
  useEffect(() => {
    if (keepsPlaying) controls.play();
  }, [keepsPlaying, opened]);
  const { hasSlider = false, challenge } = located.step;
  return <TrafficRow isShown={hasSlider && (keepsPlaying || phase === (challenge ? 'asked' : 'answered'))} />;
}
