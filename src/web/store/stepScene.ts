// What the step of a lesson wants of the page around it. The lesson sets it; the sentence and the stage read it.
import { create } from 'zustand';

export interface StepScene {
  readonly headline: string | null;
  /** The servers that it names belong to the subject. */
  readonly question: string;
  /** The run stands at the instant for which the headline was written. Otherwise news comes first. */
  readonly isFixed: boolean;
  /** A question is open, so the scene must not give the answer away. */
  readonly isAsking: boolean;
  /** The student is to find the cause, so nothing explains it. */
  readonly isStoryHidden: boolean;
}

export const noStep: StepScene = {
  headline: null,
  question: '',
  isFixed: false,
  isAsking: false,
  isStoryHidden: false,
};

export const useStepScene = create<StepScene>()(() => noStep);
