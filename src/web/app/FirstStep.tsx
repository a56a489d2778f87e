// Shows the tour's first step as it was prerendered into the HTML, until the live step replaces it. See
// panels/learn/useFirstStep.ts.
import { firstStep } from '../firstScreen/take';

function adopt(place: HTMLElement | null): void {
  const step = firstStep()?.step;
  if (step) place?.append(step);
}

export const FirstStep = () => <div ref={adopt} className="first-step" />;
