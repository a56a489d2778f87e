// What the author of a figure has chosen. The embedded page or a lesson sets it; the sentence and the stage read it.
import { create } from 'zustand';

interface Direction {
  readonly only: readonly string[] | null;
  readonly isBare: boolean;
  readonly hasMesh: boolean;
  readonly showsModulo: boolean;
  /** The author's words for the present instant. */
  readonly headline: string | null;
  /** The headline that is shown, whoever wrote it. The sentence sets it. */
  readonly shown: string;
}

export const useDirection = create<Direction>()(() => ({
  only: null,
  isBare: false,
  hasMesh: false,
  showsModulo: false,
  headline: null,
  shown: '',
}));
