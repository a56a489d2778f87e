// The two cases in which the director is short of time: a scenario's script, and an event of a tour. Pure.
// Boundary: director.ts keeps the wall time, and applies these.
import type { Action, Note, TimedAction } from '../../engine/record';
import { makesCluster } from '../../runs/timeline/growth';

/** A script's headline gets so many wall ms at the usual pace. Then all goes twice as fast, again and again. */
const READING_MS = 2800;
const DOUBLING_MS = 250;
const MOST_HASTE = 32;

export const hasteAfter = (wallMs: number): number =>
  Math.min(MOST_HASTE, 2 ** (Math.max(0, wallMs - READING_MS) / DOUBLING_MS));

const news: ReadonlySet<Note['type']> = new Set([
  'killed',
  'restarted',
  'cut',
  'healed',
  'manualFailoverStarted',
  'redirected',
  'slotOpened',
  'slotsAssigned',
  'slotSnapshotBegun',
  'slotsTakenOver',
  'operatorDone',
  'partialResync',
  'fullResync',
] as const);

/** Whether a note that holds the picture also brings another headline. That of a promotion stays until the next action. */
export const isNews = ({ type }: Note, promoted: string | null): boolean =>
  promoted === null ? news.has(type) : type === 'promoted';

/** Without a workload, each command and each reply has a headline. */
export const isExchange = ({ type }: Note): boolean => type === 'command' || type === 'reply';

/** An event of a tour is directed for so many wall ms. The rest then passes at an even pace. */
export interface Brief {
  directedMs: number;
  readonly restMs: number;
  /** That pace, once it is chosen. */
  even?: number;
}

const isOperation = (action: Action): boolean =>
  action.type === 'operate' || (action.type === 'command' && /^cluster$/i.test(action.argv[0] ?? ''));

/** An operator's work passes evenly from the start, since the director would dwell on its first commands. `make-cluster` has its own pace. */
export const briefFor = (timeline: readonly TimedAction[], from: number): Brief =>
  timeline.some(({ at, action }) => at >= from && makesCluster(action))
    ? { directedMs: 7500, restMs: 1000 }
    : timeline.some(({ at, action }) => at >= from && isOperation(action))
      ? { directedMs: 0, restMs: 3000 }
      : { directedMs: 4000, restMs: 1000 };
