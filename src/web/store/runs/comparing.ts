// Starts and stops comparing two runs side by side: another world, another branch of the same run, or its
// replay with a mitigation.
import { configAtStart, isConfigError } from '../../../engine/config.ts';
import type { ConfigError } from '../../../engine/config.ts';
import type { TimedAction } from '../../../engine/record.ts';
import type { Mitigation } from '../../../offers/mitigation/mitigation.ts';
import { scriptedInstants } from '../../../story/history/scripted.ts';
import { lazyImport, reportLoadFailure } from '../page/lazyImport.ts';
import { isComparing, pairOf, recordMitigation, setComparedBranch, showOneRun } from './openRuns.ts';
import { cancelQueriesExcept } from '../connection/pendingQueries.ts';
import { openNewRun, openWithPlayback, openBeside, currentOpening, validateOpening } from './opening.ts';
import { session, sendToRun } from '../connection/session.ts';
import type { Opening } from '../connection/session.ts';
import { frames, useStore } from '../stores.ts';
import { pause, play } from '../playback/time.ts';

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
  openWithPlayback({ playing: true, speed, director }, first, other);
}

/** Jumps to the result of the comparison as soon as it is known, and pauses there. */
export function showComparisonResult(): void {
  const loading = lazyImport(
    () => import('./comparisonResult.ts'),
    () => !reportLoadFailure(),
  );
  void loading.then(({ jumpToResult }) => jumpToResult());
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

/** Replays an incident of the current run beside a copy that has the mitigation. */
export async function compareWithMitigation(mitigation: Mitigation): Promise<void> {
  const { front } = session;
  const { mitigatedRun } = await lazyImport(
    () => import('../../../offers/mitigation/mitigationReplay.ts'),
    () => !reportLoadFailure(), // the button is still there, and a later click elsewhere must not start it
  );
  const { run, strip, playing, actedAt } = useStore.getState();
  if (!run || !front || front !== session.front || isComparing()) return;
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

/** Takes the run back to where the replay of a mitigation interrupted it, unless the user has acted since. */
function leaveMitigationReplay(): void {
  const pair = pairOf();
  if (pair?.kind !== 'replay') return;
  const { resume } = pair.tried;
  if (useStore.getState().actedAt !== resume.actedAt) return;
  sendToRun({ type: 'seek', at: resume.at });
  if (resume.isPlaying) play();
  else pause();
}

export function stopComparing(): void {
  leaveMitigationReplay();
  closeComparedRun();
}

/** Closes world B, and leaves the page's run as it is. */
export function closeComparedRun(): void {
  sendToRun({ type: 'close' }, session.beside);
  session.beside = null;
  cancelQueriesExcept([session.front?.run]);
  showOneRun();
  const { opened } = useStore.getState();
  useStore.setState({ opened: opened && { ...opened, other: null } });
}
