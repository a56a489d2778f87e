// The Traffic slider of a step. It waits until the step's own event is over, and in a step without one the run just goes on.
import { useEffect } from 'react';
import { controls, useStore } from '../../store';
import { TrafficRow } from '../scene/TrafficRow';
import { keepsRunning } from './lessons';
import type { StepProps } from './lessons';

export function Traffic({ located, state: { phase } }: StepProps) {
  const runsOn = keepsRunning(located) && (phase === 'asked' || !located.step.does);
  const opened = useStore((state) => state.opened);
  useEffect(() => {
    if (runsOn) controls.play();
  }, [runsOn, opened]);
  const { hasSlider = false, challenge } = located.step;
  return <TrafficRow isShown={hasSlider && (runsOn || phase === (challenge ? 'asked' : 'answered'))} />;
}
