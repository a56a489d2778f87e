// Starts and stops comparing two runs side by side: another world, or another branch of the same run.
import { configAtStart, isConfigError } from '../../engine/config';
import type { ConfigError } from '../../engine/config';
import type { TimedAction } from '../../engine/record';
import { forgetAllBut } from './look';
import { open, openAt, openBeside, opened, checked } from './opening';
import { session, send } from './session';
import type { Opening } from './session';
import { useStore } from './stores';
import { play } from './time';

/**
 * Opens another world beside the current one, and plays both from the instant at which the current one was
 * opened. Returns the error if the config is invalid.
 */
export function compareWith(opening: Opening): ConfigError | null {
  const config = checked(opening);
  if (isConfigError(config)) return config;
  const world = session.front?.opening.served && opened();
  // Real programs talk to one world only, so a served run is compared without them.
  if (world) open({ ...world, timeline: useStore.getState().strip.actions });
  const from = session.front?.opening.from ?? 0;
  send({ type: 'seek', at: from });
  openBeside({ ...opening, from });
  play();
  return null;
}

/** Opens two worlds side by side. */
export function compare(first: Opening, other: Opening): void {
  const { speed, director } = useStore.getState();
  openAt({ playing: true, speed, director }, first, other);
}

/**
 * Opens another branch of the current run beside it, and plays both from the instant `from` (µs). `timeline`
 * is the actions of that branch.
 */
export function compareBranch(id: number, timeline: readonly TimedAction[], from: number): void {
  const { run } = useStore.getState();
  if (!run) return;
  const { config, seed, preset, setUp } = run;
  send({ type: 'seek', at: from });
  openBeside({ config: configAtStart(config), seed, preset, setUp, timeline, from });
  useStore.setState({ compared: id });
  play();
}

export function stopComparing(): void {
  send({ type: 'close' }, session.beside);
  session.beside = null;
  forgetAllBut([session.front?.run]);
  const { opened } = useStore.getState();
  useStore.setState({ comparing: false, compared: null, opened: opened && { ...opened, other: null } });
}
