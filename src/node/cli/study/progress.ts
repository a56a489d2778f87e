// How far a study or a scorecard is, on standard error if that is a terminal. Boundary: one line, which is gone in the end.

const EVERY_MS = 200;
const START = '\r\u001B[K';

export interface Progress {
  /** One more run is done. */
  step(): void;
  clear(): void;
}

export function showProgress({ all, left }: { all: number; left: readonly unknown[] }): Progress {
  if (!process.stderr.isTTY) return { step: () => undefined, clear: () => undefined };
  const began = Date.now();
  let shownAt = 0;
  let steps = 0;
  return {
    step() {
      steps++;
      const now = Date.now();
      if (now - shownAt < EVERY_MS) return;
      shownAt = now;
      const seconds = Math.ceil((((now - began) / steps) * (left.length - steps)) / 1000);
      process.stderr.write(`${START}${all - left.length + steps} of ${all} runs, ${seconds} s left`);
    },
    clear: () => void process.stderr.write(START),
  };
}
