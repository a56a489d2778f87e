// Warns when a stored run no longer comes to its hash. Boundary: standard error only; the command goes on.
import { create } from '../../engine';
import { RULES, isSameRun } from '../../runs/share/rules';
import type { SharedRun } from '../../runs/share/run';
import { createPlayer, runUntil } from '../../runs/timeline';

/** A transcript does not name its rules. */
export function warnIfOther(
  name: string,
  hash: string,
  saved: { hash: string | null; rules?: number },
): void {
  if (saved.hash === null || isSameRun(hash, saved.hash)) return;
  const why =
    saved.rules === undefined || saved.rules === RULES
      ? 'it was changed, or made with another version of Hashslot'
      : `it was made under rules ${saved.rules} and is computed under rules ${RULES}`;
  process.stderr.write(
    `hashslot: ${name}: this run does not match its saved hash (${hash}, not ${saved.hash}): ${why}\n`,
  );
}

/** Replays the run up to its instant. A command may use other seeds, or go on to later actions. */
export function checkSavedHash(name: string, saved: SharedRun): void {
  if (saved.hash === null) return;
  const player = createPlayer(create, { config: saved.config, seed: saved.seed, actions: saved.timeline });
  runUntil(player, saved.at);
  warnIfOther(name, player.simulation.hash(), saved);
}
