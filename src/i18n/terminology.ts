// Holds the word by which our texts call a server that takes writes: "master", or "primary" in a figure with
// `terms=primary`. Each language defines both words once, and its texts look the word up when they are read.
// Boundary: commands, replies, logs, setting names and an author's text never change.
import type { Terminology } from '../runs/share/query';

export type { Terminology };

let current: Terminology = 'master';

export const currentTerminology = (): Terminology => current;

/** Sets the terminology of a page that shows one figure. Call it before the page reads a text. */
export function setTerminology(terminology: Terminology): void {
  current = terminology;
}

/** Calls `work` with a terminology, and then restores the previous one. `work` must be synchronous. */
export function withTerminology<T>(terminology: Terminology, work: () => T): T {
  const previous = current;
  current = terminology;
  try {
    return work();
  } finally {
    current = previous;
  }
}
