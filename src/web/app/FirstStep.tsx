// The tour's first step from the HTML. It stays until the live step takes it away: see panels/learn/useFirstStep.ts.
import { firstStep } from '../firstScreen/take';

function adopt(place: HTMLElement | null): void {
  const step = firstStep()?.step;
  if (step) place?.append(step);
}

export const FirstStep = () => <div ref={adopt} className="first-step" />;
