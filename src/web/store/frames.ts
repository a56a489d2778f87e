// The channel for what changes with every frame. It goes straight to the stage, past React.
import type { StoreApi } from 'zustand';
import type { Latest, State } from './state';

export interface Feed {
  subscribe(listener: (latest: Latest) => void): () => void;
  current(): Latest | null;
}

export interface Frames {
  readonly frames: Feed;
  /** Hands a frame to all listeners. */
  show(latest: Latest): void;
}

export function createFrames(store: StoreApi<State>): Frames {
  const listeners = new Set<(latest: Latest) => void>();
  let latest: Latest | null = null;
  const show = (next: Latest): void => {
    latest = next;
    for (const listener of listeners) listener(next);
  };
  // A selection is drawn at once, also while the run is paused.
  store.subscribe(({ selection, highlight, settings }) => {
    if (!latest) return;
    if (latest.selection === selection && latest.highlight === highlight && latest.settings === settings)
      return;
    show({ ...latest, selection, highlight, settings, reset: false, fresh: [] });
  });
  const frames: Feed = {
    subscribe(listener) {
      listeners.add(listener);
      if (latest) listener(latest);
      return () => listeners.delete(listener);
    },
    current: () => latest,
  };
  return { frames, show };
}
