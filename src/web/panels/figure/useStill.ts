// A hook that draws a figure's still picture at an instant. The previous one stays until the next is ready.
import { useCallback, useEffect, useRef, useState } from 'react';
import type { Figure } from '../../../export/figure';
import type { Attempts } from '../../ui/Failed';
import { drawStill } from './drawing';
import { abortable, useEngine } from './useEngine';
import type { Design } from './options';

export interface Drawn {
  readonly design: Design;
  /** The instant that the still shows, in µs. */
  readonly at: number;
  readonly figure: Figure;
}

interface Still {
  readonly drawn: Drawn | null;
  readonly isCurrent: boolean;
  /**
   * Resolves with the still once the preview has caught up with all changes. The export buttons wait for it.
   */
  readonly settled: () => Promise<Drawn>;
}

/**
 * Draws the still whenever the design or the instant changes. `isPending` means that a newer design is being
 * computed, so that no still counts as current.
 */
export function useStill(
  design: Design,
  at: number,
  isPending: boolean,
  attempt: Attempts['attempt'],
): Still {
  const engine = useEngine();
  const [drawn, setDrawn] = useState<Drawn | null>(null);
  useEffect(
    () =>
      abortable(attempt, async (signal) =>
        setDrawn({ design, at, figure: await drawStill(design, at, engine, signal) }),
      ),
    [design, at, engine, attempt],
  );
  const current = !isPending && drawn?.design === design && drawn.at === at ? drawn : null;
  const latest = useRef(current);
  const waiting = useRef<((drawn: Drawn) => void)[]>([]);
  useEffect(() => {
    latest.current = current;
    if (current) for (const resolve of waiting.current.splice(0)) resolve(current);
  }, [current]);
  const settled = useCallback(
    () =>
      new Promise<Drawn>((resolve) =>
        latest.current ? resolve(latest.current) : waiting.current.push(resolve),
      ),
    [],
  );
  return { drawn, isCurrent: current !== null, settled };
}
