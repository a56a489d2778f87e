// Keeps the open runs across a reload that the page itself offers. They are saved in `history.state`, which
// works even if storage is blocked or full.
// Boundary: app/resumeAfterReload.ts reopens them.
import { configAtStart } from '../../engine/config';
import { authoredIn } from '../../runs/share/authored';
import { printKept, readKept } from '../../runs/share/kept';
import type { KeptRun } from '../../runs/share/kept';
import { RULES } from '../../runs/share/rules';
import { beside, front, useStore } from './stores';
import type { RunStores } from './stores';

export interface ReloadState {
  readonly first: KeptRun;
  readonly second: KeptRun | null;
  /**
   * The id of the first run's branch that the second run shows, or null if the second is a separate world.
   */
  readonly compared: number | null;
  readonly setUp: readonly number[] | undefined;
  /** Whether the person had left a lesson step to experiment. */
  readonly isFree: boolean;
  readonly playing?: boolean;
  readonly speed: number;
  readonly director: boolean;
}

/**
 * Returns a run in the form in which it is saved. Returns null if no run is open, if its engine threw (it
 * would throw again), or if it is a run of `hashslot serve` (the servers keep it).
 */
export function toSavedRun(
  { run, branches, problem, opened, actedAt }: ReturnType<RunStores['state']['getState']>,
  frames: RunStores['frames'],
): KeptRun | null {
  const { at, hash = null } = frames.current() ?? {};
  if (!run || at === undefined || problem?.kind === 'panic' || opened?.world.served) return null;
  const { config, seed, preset } = run;
  const { current, given, all } = branches;
  return {
    rules: RULES,
    config: configAtStart(config),
    seed,
    preset,
    at,
    hash,
    current,
    given,
    branches: all,
    ...(actedAt > 0 && { actedAt }),
    ...authoredIn(opened?.world),
  };
}

function serializeRun({ state, frames }: RunStores): string | null {
  const run = toSavedRun(state.getState(), frames);
  return run && printKept(run);
}

export function reloadWithRun(): void {
  const { run, opened, verdict, comparing, compared, speed, director } = useStore.getState();
  const first = verdict === null ? serializeRun(front) : null; // auditHistory.ts restores a verdict
  const second = comparing ? serializeRun(beside) : null;
  const isFree = opened?.world.lesson?.isFree;
  const handedOver = { first, second, compared, setUp: run?.setUp, isFree, speed, director };
  try {
    history.replaceState({ ...history.state, handedOver }, '');
  } finally {
    location.reload();
  }
}

/**
 * Returns the runs that `reloadWithRun` saved and removes them, so a later call returns null. They are
 * validated, because another version of the page may have saved them.
 */
export function takeReloadState(): ReloadState | null {
  const { handedOver, ...rest } = (history.state ?? {}) as Record<string, unknown>;
  if (!handedOver) return null;
  history.replaceState(rest, '');
  const { first, second, compared, setUp, isFree, speed, director } = handedOver as Record<string, unknown>;
  const [firstRun, secondRun = null] = [first, second].map((text) =>
    typeof text === 'string' ? readKept(text) : null,
  );
  if (!firstRun) return null;
  return {
    first: firstRun,
    second: secondRun,
    compared: secondRun && typeof compared === 'number' ? compared : null,
    setUp: Array.isArray(setUp) ? setUp.filter((at) => typeof at === 'number') : undefined,
    isFree: isFree === true,
    speed: typeof speed === 'number' && speed > 0 ? speed : 1,
    director: director !== false,
  };
}
