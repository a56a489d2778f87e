// Starts and stops comparing two runs side by side: another world, or another branch of the same run.
import { configAtStart, isConfigError } from '../../engine/config';
import type { ConfigError } from '../../engine/config';
import type { TimedAction } from '../../engine/record';
import { cancelQueriesExcept } from './pendingQueries';
import { openNewRun, openWithPlayback, openBeside, currentOpening, validateOpening } from './opening';
import { session, sendToRun } from './session';
import type { Opening } from './session';
import { useStore } from './stores';
import { play } from './time';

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

/**
 * Opens another branch of the current run beside it, and plays both from the instant `from` (µs). `timeline`
 * is the actions of that branch.
 */
export function compareBranch(id: number, timeline: readonly TimedAction[], from: number): void {
  const { run } = useStore.getState();
  if (!run) return;
  const { config, seed, preset, setUp } = run;
  sendToRun({ type: 'seek', at: from });
  openBeside({ config: configAtStart(config), seed, preset, setUp, timeline, from });
  useStore.setState({ compared: id });
  play();
}

export function stopComparing(): void {
  sendToRun({ type: 'close' }, session.beside);
  session.beside = null;
  cancelQueriesExcept([session.front?.run]);
  const { opened } = useStore.getState();
  useStore.setState({ comparing: false, compared: null, opened: opened && { ...opened, other: null } });
}
