// The goal of a level: limits on the totals of a scorecard, and what a player may change to meet them. Pure.
// Boundary: src/lessons reads a goal from its text. The caller runs the boxes.
import type { Config } from '../engine/config.ts';
import type { OrderResult } from '../runs/comparison/result.ts';
import { causeBeforeFault, causeOf } from './causes.ts';
import type { Cause } from './causes.ts';
import { serverCount } from './design.ts';
import type { Design } from './design.ts';
import { boxesOf, isTooLarge } from './faults.ts';
import type { Box, Fault } from './faults.ts';
import { failingBeforeFault, lossOf, totalOf, worstOf } from './scorecard.ts';
import type { ScoredBox, Total } from './scorecard.ts';

type Count = Exclude<keyof Total, 'atRisk'>;

/** An order that is about to be lost counts as lost. */
const countIn = (total: Total, count: Count): number => (count === 'lost' ? lossOf(total) : total[count]);

export type Limit =
  | { readonly fault: Fault; readonly count: Count; readonly max: number }
  | { readonly fault: null; readonly count: 'servers'; readonly max: number };

/** The config fields that say which pieces there are, and the servers' settings. */
const playersFields = [
  'deployment',
  'masters',
  'replicas',
  'spares',
  'sentinels',
  'zones',
  'formed',
  'servers',
  'parameters',
  'cluster-node-timeout',
  'cluster-replica-validity-factor',
  'cluster-require-full-coverage',
  'repl-ping-replica-period',
  'quorum',
  'down-after-milliseconds',
  'failover-timeout',
  'parallel-syncs',
] as const satisfies readonly (keyof Config)[];

/**
 * Returns the pieces and the servers' settings of a design, in the world of a level's start. The client, the
 * network, the speed, the version and the seed are the level's.
 */
export const withinLevel = (start: Design, design: Design): Design => ({
  ...design,
  config: {
    ...start.config,
    ...Object.fromEntries(playersFields.map((field) => [field, design.config[field]])),
  },
  seed: start.seed,
  zones: start.zones,
  pieces: design.pieces.map(({ details: { parameters, slots }, ...piece }) => ({
    ...piece,
    details: { ...(parameters && { parameters }), ...(slots && { slots }) },
  })),
});

/** The row that shows whether orders fail before any fault. It counts in every level, since its runs are the shortest. */
export const HEALTH_ROWS: readonly Fault[] = ['crash'];

/** Whether a limit is broken already. `scored` may lack some boxes of its row. */
export const isExceeded = (limit: Limit, design: Design, scored: readonly ScoredBox[]): boolean =>
  (limit.fault === null ? serverCount(design) : countIn(totalOf(scored, limit.fault), limit.count)) >
  limit.max;

/** Why a design does not pass. A limit on a row without boxes is not met, since nothing has tested it. */
export type Miss<L extends Limit = Limit> = L | 'cannotRun' | 'failsBeforeFault';

/** Yields each box that it needs the result of, and returns the first miss, or null if the design passes. */
export function* firstMiss<L extends Limit>(
  design: Design,
  goal: readonly L[],
): Generator<Box, Miss<L> | null, OrderResult> {
  const tooMany = goal.find((limit) => isExceeded(limit, design, []));
  if (tooMany) return tooMany;
  if (isTooLarge(design) || design.pieces.some(({ zone }) => !design.zones.includes(zone)))
    return 'cannotRun';
  const [first] = boxesOf(design, HEALTH_ROWS);
  if (!first) return 'cannotRun';
  const scored = [{ ...first, result: yield first }];
  if (failingBeforeFault(scored)) return 'failsBeforeFault';
  for (const fault of new Set(goal.flatMap((limit) => limit.fault ?? []))) {
    const limits = goal.filter((limit) => limit.fault === fault);
    const boxes = boxesOf(design, [fault]);
    if (boxes.length === 0) return limits[0] ?? null;
    for (const box of boxes) {
      if (fault !== first.fault || box.zone !== first.zone) scored.push({ ...box, result: yield box });
      const missed = limits.find((limit) => isExceeded(limit, design, scored));
      if (missed) return missed;
    }
  }
  return null;
}

/** Returns the box that does most to break a limit, and its cause. Null if no box breaks one. */
export function worstAgainst(
  design: Design,
  goal: readonly Limit[],
  scored: readonly ScoredBox[],
): { readonly box: ScoredBox; readonly cause: Cause } | null {
  const early = failingBeforeFault(scored);
  if (early) return { box: early, cause: causeBeforeFault(early) };
  const broken = goal.filter((limit) => isExceeded(limit, design, scored));
  const counted = scored.map((box) => {
    const harm = (count: Count): number =>
      broken.some((limit) => limit.fault === box.fault && limit.count === count)
        ? countIn(box.result, count)
        : 0;
    return {
      ...box,
      result: {
        ...box.result,
        failed: harm('failed'),
        lost: harm('lost'),
        atRisk: 0,
        doubled: harm('doubled'),
      },
    };
  });
  const worst = worstOf(counted);
  const box = worst && scored[counted.indexOf(worst)];
  if (!box) return null;
  const { lost, failed } = worst.result;
  return { box, cause: lost + failed === 0 ? 'other' : causeOf(design, box, lost > 0 ? 'lost' : 'failed') };
}
