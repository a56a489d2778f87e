// Rounds a server's use of memory as headlines state it. A frame resends a server when this figure changes.
import type { ServerView } from '../../engine/survey/view';

const PERCENT_STEP = 5;

/** Returns the percentage of maxmemory that a server uses, in steps of five. It is 0 without a limit. */
export const memoryPercentOf = ({ memory, maxmemory }: ServerView): number =>
  maxmemory > 0 ? Math.round((100 * memory) / maxmemory / PERCENT_STEP) * PERCENT_STEP : 0;
