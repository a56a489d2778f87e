// Keeps the open runs across a reload that the page itself offers. They are saved in `history.state`, which
// works even if storage is blocked or full.
// Boundary: savedRuns.ts reads them, and app/resumeAfterReload.ts reopens them.
import { configAtStart } from '../../engine/config';
import { authoredIn } from '../../runs/share/authored';
import { printKept } from '../../runs/share/printRun';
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
  /** Whether the user had left a lesson step to experiment. */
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

/** Whether `reloadWithRun` has saved runs for this visit. */
export const hasReloadState = (): boolean =>
  Boolean((history.state as { handedOver?: unknown } | null)?.handedOver);
