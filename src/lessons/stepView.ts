// Which view shows a lesson's step, both live and on the lesson's written page. Pure.
import type { Config } from '../engine/index.ts';
import { defaultView } from '../runs/scenarios/defaultView.ts';
import type { StageViewName } from '../runs/urls/query.ts';
import type { Step } from './lesson.ts';

/**
 * Returns the view that a step names, or else the one for its world as that begins. A lab begins empty, so it
 * gets the ring, which suits whatever it becomes.
 */
export const stepViewOf = (
  step: Pick<Step, 'view'> | undefined,
  { deployment = 'standalone', lab }: Partial<Pick<Config, 'deployment' | 'lab'>> = {},
): StageViewName => step?.view ?? (lab ? 'ring' : defaultView({ config: { deployment } }));
