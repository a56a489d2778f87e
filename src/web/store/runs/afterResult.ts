// What follows the result of a comparison: one side goes on alone, or both run again with another setting.
import { configAtStart, isConfigError } from '../../../engine/config.ts';
import type { ComparedRun } from '../../../runs/comparison/result.ts';
import { currentOf, revive } from '../../../runs/timeline/branches.ts';
import { branchesFrom } from '../../../runs/timeline/changeBranches.ts';
import { session } from '../connection/session.ts';
import type { Opening } from '../connection/session.ts';
import { play, seek, switchToBranch } from '../playback/time.ts';
import { beside, emptyRun, frames, front, useStore } from '../stores.ts';
import { closeComparedRun } from './comparisonControls.ts';
import { comparedBranch, replayedMitigation, setComparedBranch } from './openRuns.ts';
import { freshOpening, hasRunLoaded, openWithPlayback, validateOpening } from './opening.ts';
import { checkWorld } from './worldCheck.ts';

/** Returns the present instant (µs), or the one to which a resumed run is still on its way. */
const now = (): number =>
  (hasRunLoaded() ? undefined : session.front?.opening.resumeAt) ?? frames.current()?.at ?? 0;

/** Returns a side's inputs. Until its first frame has come, they are those with which it was opened. */
export function inputsOfSide(side: 0 | 1): ComparedRun | null {
  const handle = side === 0 ? session.front : session.beside;
  if (!handle) return null;
  const { run, strip } = (side === 0 ? front : beside).state.getState();
  if (run?.number === handle.run && strip !== emptyRun.strip)
    return { config: configAtStart(run.config), seed: run.seed, timeline: strip.actions };
  const { seed, timeline, branches } = handle.opening;
  const config = validateOpening(handle.opening);
  if (isConfigError(config)) return null;
  return { config, seed, timeline: branches ? currentOf(revive(branches)).actions : timeline };
}

/** Returns what opens `run` at an instant (µs). The actions beyond the script of `opening` are the user's. */
function openingOf(opening: Opening, { config, timeline }: ComparedRun, resumeAt: number): Opening {
  const { lesson: _, marks: _marks, ...world } = freshOpening(opening);
  const branches = branchesFrom(world.timeline, timeline);
  return { ...world, config, branches, resumeAt, actedAt: Date.now() };
}

/** Ends the comparison at the present instant, and plays on with one side as the page's run. */
export function continueWith(side: 0 | 1): void {
  const { actedAt, speed, director } = useStore.getState();
  const compared = comparedBranch();
  const chosen = (side === 0 ? session.front : session.beside)?.opening;
  const inputs = inputsOfSide(side);
  if (!session.beside || !chosen || !inputs) return;
  const at = now();
  const isUnchangedBranch = compared !== null && inputs.timeline.length === chosen.timeline.length;
  if (side === 1 && !isUnchangedBranch) {
    const opening = { ...openingOf(chosen, inputs, at), ...(actedAt > 0 && { actedAt }) };
    openWithPlayback({ playing: true, speed, director }, opening);
    return;
  }
  closeComparedRun();
  if (side === 1 && compared !== null) {
    switchToBranch(compared);
    seek(at);
  }
  play();
}

/**
 * Reopens both runs with a change on one side or on both: paused at the present instant, or playing from the
 * start. Returns false, and shows the error, if a world would not start with it.
 */
export function compareAgainWith(
  side: 0 | 1 | 'both',
  change: (run: ComparedRun, side: 0 | 1) => Pick<ComparedRun, 'config' | 'timeline'>,
  { playing }: { readonly playing: boolean },
): boolean {
  const { speed, director, branches: shownBranches, opened } = useStore.getState();
  const compared = comparedBranch();
  const branches = shownBranches.all.length === 0 ? session.front?.opening.branches : shownBranches;
  const [first, second] = ([0, 1] as const).map((index) => {
    const handle = index === 0 ? session.front : session.beside;
    const run = inputsOfSide(index);
    if (!handle || !run) return null;
    const changed = side === 1 - index ? run : { ...run, ...change(run, index) };
    const opening = openingOf(handle.opening, changed, playing ? (opened?.world.from ?? 0) : now());
    const keepsBranches = index === 0 && changed.timeline.length === run.timeline.length;
    return keepsBranches && branches ? { ...opening, branches } : opening;
  });
  if (!first || !second || checkWorld(first) || checkWorld(second)) return false;
  // The result of a mitigation stays about its incident.
  const mitigation = replayedMitigation();
  const since = opened?.other?.since ?? mitigation?.since ?? mitigation?.from;
  openWithPlayback({ playing, speed, director }, first, { ...second, since });
  if (first.branches === branches) setComparedBranch(compared);
  return true;
}
