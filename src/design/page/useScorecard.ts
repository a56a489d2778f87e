// The hook that keeps a design's scorecard up to date. A result is only ever shown for the run that gave it.
import { useEffect, useMemo, useState } from 'react';
import type { OrderResult } from '../../runs/comparison/result.ts';
import { MAX_SERVERS_AS_PIECES, serverCount } from '../design.ts';
import type { Design } from '../design.ts';
import { boxesOf, faults, isTooLarge } from '../faults.ts';
import type { Box, Fault } from '../faults.ts';
import type { ScoredBox } from '../scorecard.ts';
import { keyOf, startScoring, useScoring, wantResults } from './scoring.ts';

export interface Scorecard {
  readonly rows: readonly Fault[];
  /** `waiting` is a large design before the press, and `empty` one that cannot run. */
  readonly status: 'empty' | 'tooLarge' | 'waiting' | 'running' | 'failed' | 'done';
  readonly boxes: readonly (Box & { readonly result: OrderResult | undefined })[];
  /** The boxes that have their result. */
  readonly scored: readonly ScoredBox[];
  /** The last finished scorecard before the latest change, or null. */
  readonly before: readonly ScoredBox[] | null;
  /** Starts a scorecard that waits for a press, or that has failed. */
  readonly start: () => void;
}

interface Finished {
  readonly key: string;
  readonly series: unknown;
  readonly boxes: readonly ScoredBox[];
}

/** Returns the boxes of the last finished scorecard with another key, if it is of the same series. */
function useEarlier(
  key: string,
  series: unknown,
  finished: readonly ScoredBox[] | null,
): readonly ScoredBox[] | null {
  const [[last, earlier], setHistory] = useState<readonly (Finished | undefined)[]>([]);
  if (last && last.series !== series) setHistory([]);
  else if (finished && last?.key !== key) setHistory([{ key, series, boxes: finished }, last]);
  const found = last?.key === key ? earlier : last;
  return found && found.series === series ? found.boxes : null;
}

/** `rows` must be the same array on each render. A scorecard is compared only with an earlier one of its `series`. */
export function useScorecard(
  design: Design | undefined,
  rows: readonly Fault[] = faults,
  series?: unknown,
): Scorecard {
  const { results, hasFailed } = useScoring();
  const [pressedFor, setPressedFor] = useState<Design>();
  const isRefused = design !== undefined && isTooLarge(design);
  const keyed = useMemo(
    () => (design && !isRefused ? boxesOf(design, rows) : []).map((box) => ({ ...box, key: keyOf(box.run) })),
    [design, rows, isRefused],
  );
  const isWaiting =
    design !== undefined && serverCount(design) > MAX_SERVERS_AS_PIECES && pressedFor !== design;
  useEffect(() => {
    if (keyed.length > 0 && !isWaiting) return wantResults(new Map(keyed.map(({ key, run }) => [key, run])));
  }, [keyed, isWaiting]);
  const boxes = keyed.map((box) => ({ ...box, result: results.get(box.key) }));
  const scored = boxes.flatMap(({ result, ...box }) => (result ? { ...box, result } : []));
  const isDone = boxes.length > 0 && scored.length === boxes.length;
  const before = useEarlier(keyed[0]?.key ?? '', series, isDone ? scored : null);
  function statusOf(): Scorecard['status'] {
    if (boxes.length === 0) return isRefused ? 'tooLarge' : 'empty';
    if (isDone) return 'done';
    return isWaiting ? 'waiting' : hasFailed ? 'failed' : 'running';
  }
  const start = (): void => (isWaiting ? setPressedFor(design) : startScoring());
  return { rows, status: statusOf(), boxes, scored, before, start };
}
