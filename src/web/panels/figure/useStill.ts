// The still of a design at an instant. The last one stays until the next is drawn.
import { useCallback, useEffect, useRef, useState } from 'react';
import type { Figure } from '../../../export/figure';
import type { Attempts } from '../../ui/Failed';
import { drawStill } from './drawing';
import { abortable, useEngine } from './useEngine';
import type { Design } from './options';

export interface Drawn {
  readonly design: Design;
  /** µs. */
  readonly at: number;
  readonly figure: Figure;
}

interface Still {
  readonly drawn: Drawn | null;
  readonly isCurrent: boolean;
  /** For buttons: resolves when the preview has caught up with all changes. */
  readonly settled: () => Promise<Drawn>;
}

/** `isPending`: another design is on its way. */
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
