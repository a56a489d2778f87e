// The store for the display options that a figure's author has chosen. The embedded page or a lesson sets it;
// the headline and the stage read it.
import { create } from 'zustand';

interface AuthorOptions {
  /** The processes that the figure is about, or null for all. */
  readonly only: readonly string[] | null;
  readonly isBare: boolean;
  /** Whether the ring draws which nodes know each other. */
  readonly hasMesh: boolean;
  /** Whether the Shards view marks the keys that sharding by hash modulo server count would move. */
  readonly showsModulo: boolean;
  /** The author's own headline for the current instant, or null. */
  readonly headline: string | null;
  /**
   * The headline that is on screen, whether generated or written by the author. The headline component sets
   * it.
   */
  readonly shown: string;
}

export const useAuthorOptions = create<AuthorOptions>()(() => ({
  only: null,
  isBare: false,
  hasMesh: false,
  showsModulo: false,
  headline: null,
  shown: '',
}));
