// Code and texts that are loaded when they are needed. What could not be loaded is asked for again at the next click, and when the
// network is back: this is the one place that decides when. Boundary: ui/part.tsx shows what is missing.
import type { Piece, Problem } from './state';
import { useStore } from './stores';

const waiting = new Set<() => void>();

function tryAgain(): void {
  const attempts = [...waiting];
  waiting.clear();
  for (const attempt of attempts) attempt();
}

export function atNextTry(attempt: () => void): void {
  waiting.add(attempt);
  for (const sign of ['click', 'online']) addEventListener(sign, tryAgain); // the same listener counts once
}

/**
 * Resolves when the piece is there, however long that takes. `failed` is called after each try without success, and returns
 * whether the piece is still wanted.
 */
export const later = <T>(load: () => Promise<T>, failed: () => boolean = () => true): Promise<T> =>
  new Promise((arrived) => {
    const attempt = (): void => void load().then(arrived, () => failed() && atNextTry(attempt));
    attempt();
  });

/** For a piece without a place of its own: the page says until the next try that something is missing. */
export function sayMissing(piece?: Piece): true {
  const said: Problem = { kind: 'missing', piece };
  useStore.setState(({ problem }) => ({ problem: problem ?? said }));
  atNextTry(() => useStore.setState(({ problem }) => ({ problem: problem === said ? null : problem })));
  return true;
}

/** As the second argument of `later`. */
export const whenMissing = (piece: Piece) => (): true => sayMissing(piece);
