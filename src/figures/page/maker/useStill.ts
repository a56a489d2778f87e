// A hook that draws a figure's still picture at an instant. The previous one stays until the next is ready.
import { useCallback, useEffect, useRef, useState } from 'react';
import type { Figure } from '../../picture/index.ts';
import type { RetryControls } from '../../../web/ui/loading/ErrorFallback.tsx';
import { drawStill } from './drawing.ts';
import { startAbortable, useEngine } from './useEngine.ts';
import type { FigureDesign } from './options.ts';

export interface DrawnStill {
  readonly design: FigureDesign;
  /** The instant that the still shows, in µs. */
  readonly at: number;
  readonly figure: Figure;
  /** Whether the labels are in English because the design's language could not be loaded. */
  readonly lacksLanguage?: boolean;
}

interface StillState {
  readonly drawn: DrawnStill | null;
  readonly isCurrent: boolean;
  /**
   * Resolves with the still once the preview has caught up with all changes. The export buttons wait for it.
   */
  readonly settled: () => Promise<DrawnStill>;
}

/**
 * Draws the still whenever the design or the instant changes. `isPending` means that a newer design is being
 * computed, so that no still counts as current.
 */
export function useStill(
  design: FigureDesign,
  at: number,
  isPending: boolean,
  attempt: RetryControls['attempt'],
): StillState {
  const engine = useEngine();
  const [drawn, setDrawn] = useState<DrawnStill | null>(null);
  useEffect(
    () =>
      startAbortable(attempt, async (signal) =>
        setDrawn({ design, at, ...(await drawStill(design, at, engine, signal)) }),
      ),
    [design, at, engine, attempt],
  );
  const current = !isPending && drawn?.design === design && drawn.at === at ? drawn : null;
  const latest = useRef(current);
  const waiting = useRef<((drawn: DrawnStill) => void)[]>([]);
  useEffect(() => {
    latest.current = current;
    if (current) for (const resolve of waiting.current.splice(0)) resolve(current);
  }, [current]);
  const settled = useCallback(
    () =>
      new Promise<DrawnStill>((resolve) =>
        latest.current ? resolve(latest.current) : waiting.current.push(resolve),
      ),
    [],
  );
  return { drawn, isCurrent: current !== null, settled };
}
