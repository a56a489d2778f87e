// Takes the runs of the page across a reload that the page itself offers. They travel in the entry of the browser's history, which
// works where storage is blocked or full. Boundary: app/resume.ts opens them.
import { configAtStart } from '../../engine/config';
import { authoredIn } from '../../runs/share/authored';
import { printKept, readKept } from '../../runs/share/kept';
import type { KeptRun } from '../../runs/share/kept';
import { RULES } from '../../runs/share/rules';
import { beside, front, useStore } from './stores';
import type { RunStores } from './stores';

export interface HandedOver {
  readonly first: KeptRun;
  readonly second: KeptRun | null;
  /** The branch that the second run shows, if it is no world of its own. */
  readonly compared: number | null;
  readonly setUp: readonly number[] | undefined;
  /** The person had left the step of a lesson to try something. */
  readonly isFree: boolean;
  readonly playing?: boolean;
  readonly speed: number;
  readonly director: boolean;
}

/** Null for a run whose engine threw: it would throw again. Null for a served run, too: the servers keep it. */
export function keptRunOf(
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

function textOf({ state, frames }: RunStores): string | null {
  const run = keptRunOf(state.getState(), frames);
  return run && printKept(run);
}

export function reloadWithRun(): void {
  const { run, opened, verdict, comparing, compared, speed, director } = useStore.getState();
  const first = verdict === null ? textOf(front) : null; // a verdict comes back by itself: yoursEntry.ts
  const second = comparing ? textOf(beside) : null;
  const isFree = opened?.world.lesson?.isFree;
  const handedOver = { first, second, compared, setUp: run?.setUp, isFree, speed, director };
  try {
    history.replaceState({ ...history.state, handedOver }, '');
  } finally {
    location.reload();
  }
}

/** Only the first call after such a reload finds them. They may be from another version of the page. */
export function takeHandedOver(): HandedOver | null {
  const { handedOver, ...rest } = (history.state ?? {}) as Record<string, unknown>;
  if (!handedOver) return null;
  history.replaceState(rest, '');
  const { first, second, compared, setUp, isFree, speed, director } = handedOver as Record<string, unknown>;
  const [one, other = null] = [first, second].map((text) =>
    typeof text === 'string' ? readKept(text) : null,
  );
  if (!one) return null;
  return {
    first: one,
    second: other,
    compared: other && typeof compared === 'number' ? compared : null,
    setUp: Array.isArray(setUp) ? setUp.filter((at) => typeof at === 'number') : undefined,
    isFree: isFree === true,
    speed: typeof speed === 'number' && speed > 0 ? speed : 1,
    director: director !== false,
  };
}
