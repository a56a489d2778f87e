// What the sentinels will do, or null in a run without any. Boundary: sentinelOutlook.ts comes with their part.
import { optional } from '../kernel/optional.ts';
import type { RunState } from '../kernel/state.ts';
import type { Readiness, SentinelOutlook } from './sentinelOutlook.ts';
import type { predictSentinels } from './sentinels.ts';

export const optionalOutlook = optional<{
  sentinelOutlook(run: RunState): SentinelOutlook | null;
  readiness(run: RunState, master: number): Readiness | null;
  readonly predictSentinels: typeof predictSentinels;
}>('sentinel');

const hasSentinels = ({ processes }: RunState): boolean => processes.some(({ kind }) => kind === 'sentinel');

export const sentinelOutlook = (run: RunState): SentinelOutlook | null =>
  hasSentinels(run) ? optionalOutlook.get().sentinelOutlook(run) : null;

export const readiness = (run: RunState, master: number): Readiness | null =>
  hasSentinels(run) ? optionalOutlook.get().readiness(run, master) : null;
