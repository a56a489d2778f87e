// Shows the tour's first step as it was prerendered into the HTML, until the live step replaces it. See
// lessons/page/tour/useReplacePrerenderedStep.ts.
import { prerenderedTourStep } from '../firstScreen/handover.ts';

function appendPrerenderedStep(place: HTMLElement | null): void {
  const step = prerenderedTourStep()?.step;
  if (step) place?.append(step);
}

export const PrerenderedTourStep = () => <div ref={appendPrerenderedStep} className="first-step" />;
