// Publishes each frame to its subscribers. What changes with every frame goes straight to the stage and
// bypasses React.
import type { StoreApi } from 'zustand';
import type { Latest, State } from './state';

export interface Feed {
  subscribe(listener: (latest: Latest) => void): () => void;
  current(): Latest | null;
}

export interface Frames {
  readonly frames: Feed;
  /** Stores a frame as the current one, and passes it to all listeners. */
  show(latest: Latest): void;
}

export function createFrames(store: StoreApi<State>): Frames {
  const listeners = new Set<(latest: Latest) => void>();
  let latest: Latest | null = null;
  const show = (next: Latest): void => {
    latest = next;
    for (const listener of listeners) listener(next);
  };
  // Publish again when the selection, highlight or settings change, so that they are drawn at once even while
  // paused.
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
