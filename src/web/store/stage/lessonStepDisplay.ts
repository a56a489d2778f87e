// The store for what a lesson step asks of the headline and the stage. The lesson sets it.
import { create } from 'zustand';

export interface LessonStepDisplay {
  readonly headline: string | null;
  /** The text of the step's question. The servers that it names count as part of the headline's subject. */
  readonly question: string;
  /**
   * Whether the run is at the instant for which the headline was written. If not, a headline about a new
   * event takes priority.
   */
  readonly isFixed: boolean;
  /** Whether a question is open. The scene must not give the answer away then. */
  readonly isAsking: boolean;
  /** Whether explanations are hidden, because the student is to find the cause. */
  readonly isStoryHidden: boolean;
}

export const noLessonStep: LessonStepDisplay = {
  headline: null,
  question: '',
  isFixed: false,
  isAsking: false,
  isStoryHidden: false,
};

export const useLessonStepDisplay = create<LessonStepDisplay>()(() => noLessonStep);
