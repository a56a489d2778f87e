// Plays until an instant, or until the first note of a type, and stands still exactly there. What never comes pauses nothing.
import { controls, frames } from '../store';

/** An instant in µs, or the type of a note. */
export function pauseAt(until: number | string): () => void {
  const stop = frames.subscribe(({ at, playing, fresh }) => {
    const note = typeof until === 'string' ? fresh.find(({ type }) => type === until) : undefined;
    const end = typeof until === 'number' ? until : note?.at;
    if (!playing || end === undefined || at < end) return;
    queueMicrotask(stop);
    controls.pause();
    controls.seek(end);
  });
  return stop;
}
