// Starts comparing two runs side by side: another world, another branch of the same run, or its
// replay with a mitigation.
// Boundary: only lazy code imports it. comparisonControls.ts stops a comparison.
import { configAtStart, isConfigError } from '../../../engine/config.ts';
import type { ConfigError } from '../../../engine/config.ts';
import type { TimedAction } from '../../../engine/record.ts';
import type { Mitigation } from '../../../offers/mitigation/mitigation.ts';
import { mitigatedRun } from '../../../offers/mitigation/mitigationReplay.ts';
import type { Branch } from '../../../runs/timeline/branches.ts';
import { scriptedInstants } from '../../../story/history/scripted.ts';
import { isComparing, recordMitigation, setComparedBranch } from './openRuns.ts';
import { openNewRun, openWithPlayback, openBeside, currentOpening, validateOpening } from './opening.ts';
import { session, sendToRun } from '../connection/session.ts';
import type { Opening } from '../connection/session.ts';
import { frames, useStore } from '../stores.ts';
import { clearStage } from '../page/clearStage.ts';
import { play } from '../playback/time.ts';

/**
 * Opens another world beside the current one, and plays both from the instant at which the current one was
 * opened. Returns the error if the config is invalid.
 */
export function compareWith(opening: Opening): ConfigError | null {
  const config = validateOpening(opening);
  if (isConfigError(config)) return config;
  const world = session.front?.opening.served && currentOpening();
  // Real programs talk to one world only, so a served run is compared without them.
  if (world) openNewRun({ ...world, timeline: useStore.getState().strip.actions });
  const from = session.front?.opening.from ?? 0;
  sendToRun({ type: 'seek', at: from });
  openBeside({ ...opening, from });
  play();
  return null;
}

/** Opens two worlds side by side. */
export function compareWorlds(first: Opening, other: Opening): void {
  const { speed, director } = useStore.getState();
  clearStage();
  openWithPlayback({ playing: true, speed, director }, first, other);
}

/**
 * Opens another branch of the current run beside it, and plays both from the instant `from` (µs). `timeline`
 * is the actions of that branch.
 */
export function compareBranch(id: number, timeline: readonly TimedAction[], from: number): void {
  const { run } = useStore.getState();
  if (!run) return;
  const { config, seed, preset, setUp, scripted } = run;
  sendToRun({ type: 'seek', at: from });
  openBeside({ config: configAtStart(config), seed, preset, setUp, scripted, timeline, from });
  setComparedBranch(id);
  play();
}

/**
 * Opens another branch beside the current one. Both play on from the end of the longer one, so that their
 * results show at once. If the other branch's end is unknown, the time of its last action is used.
 */
export function compareWithCurrent({ id, actions }: Branch): void {
  const otherEnd = useStore.getState().branches.ends?.[id] ?? actions.at(-1)?.at ?? 0;
  compareBranch(id, actions, Math.max(frames.current()?.end ?? 0, otherEnd));
}

/** Opens a copy of the current run that has the mitigation, and plays both from its incident. */
export function replayMitigation(mitigation: Mitigation): void {
  const { front } = session;
  const { run, strip, playing, actedAt } = useStore.getState();
  if (!run || !front || isComparing()) return;
  const inputs = mitigatedRun({ config: configAtStart(run.config), timeline: strip.actions }, mitigation);
  const given = new Set(front.opening.timeline.map(({ at }) => at));
  const repeated = inputs.timeline.filter(({ at }) => !given.has(at));
  const scripted = [...scriptedInstants(run)];
  const opening = { ...inputs, repeated, scripted, seed: run.seed, preset: null, from: front.opening.from };
  const resume = { at: frames.current()?.at ?? 0, isPlaying: playing, actedAt };
  sendToRun({ type: 'seek', at: mitigation.from });
  openBeside(opening);
  recordMitigation({ mitigation, resume, isShown: true });
  play();
}
