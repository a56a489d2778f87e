// Puts a saved run back on the page, with its comparison and its pending presses.
import { authoredIn } from '../../../runs/share/authored.ts';
import type { KeptRun } from '../../../runs/share/kept.ts';
import { presetNamed } from '../../../runs/scenarios/presets.ts';
import { RULES, isSameRun } from '../../../runs/share/rules.ts';
import { givenActionsOf } from '../../../runs/timeline/branches.ts';
import type { PrintedBranches } from '../../../runs/timeline/branches.ts';
import { auditHistoryEntries, currentAuditEntry } from './auditHistory.ts';
import { recordMitigation, setComparedBranch, updatePair } from '../runs/openRuns.ts';
import { openWithPlayback } from '../runs/opening.ts';
import { withoutDetails } from '../page/panel.ts';
import { sendPress } from '../actions/presses.ts';
import { hasActedIn, runIds } from './reloadState.ts';
import type { SavedRun } from './reloadState.ts';
import { sendToRun, session } from '../connection/session.ts';
import type { LessonPlace, Opening } from '../connection/session.ts';
import type { State } from '../state.ts';
import { beside, frames, front, useStore } from '../stores.ts';

export const branchesOf = ({ branches: all, current, given, redoStack, ends }: KeptRun): PrintedBranches => ({
  all,
  current,
  given,
  redoStack,
  ends,
});

function openingOf(kept: KeptRun, resumeAt: number): Opening {
  const { config, seed, from, actedAt, storedRules, view } = kept;
  const preset = presetNamed(kept.preset ?? '');
  const branches = branchesOf(kept);
  const timeline = givenActionsOf(branches);
  return {
    ...authoredIn(kept),
    config,
    seed,
    timeline,
    from: from ?? preset?.from ?? 0,
    resumeAt,
    isReopened: true,
    preset: preset?.name ?? null,
    repeated: kept.repeated?.flatMap((index) => timeline[index] ?? []),
    scripted: kept.scripted,
    setUp: view.setUp,
    since: view.since,
    branches,
    actedAt,
    storedRules,
  };
}

type Playback = Pick<State, 'playing' | 'speed' | 'director'>;

/** A function that opens a run, or two that are compared. The page's first run needs its own. */
type OpenRuns = (playback: Playback, opening: Opening, other?: Opening) => void;

/** Opens a saved run in place of the current one. `lesson` is the step from which it began. */
export function reopenRun(saved: SavedRun, lesson?: LessonPlace, open: OpenRuns = openWithPlayback): void {
  const { id, at, view, compared = null, mitigationReplay, pending = [] } = saved;
  const opening = {
    ...openingOf(saved, at),
    design: saved.design,
    lesson: lesson && { ...lesson, isFree: !saved.isLessonStep },
  };
  const other = saved.beside && openingOf(saved.beside, at);
  runIds.set(opening, id);
  open({ playing: view.playing, speed: view.speed, director: view.director }, opening, other);
  setComparedBranch(compared);
  updatePair({ title: view.title ?? '' });
  if (mitigationReplay) recordMitigation(mitigationReplay);
  for (const { message, isForBeside } of pending)
    if (message.type === 'act') void sendPress(isForBeside ? beside : front, message);
    else sendToRun(message, isForBeside ? session.beside : session.front);
  warnIfHashDiffers(saved);
}

/**
 * Opens the saved run of the current history entry, with its panel, in place of `fromUrl`. Returns false if the
 * URL's run is the better one: that of `hashslot serve`, or a lesson's step in which the user did nothing.
 */
export function returnToRun(saved: SavedRun, fromUrl?: Opening, open?: OpenRuns): boolean {
  const { served, lesson, isStandIn } = fromUrl ?? {};
  if (served || ((lesson ?? isStandIn) && !hasActedIn(saved))) return false;
  reopenRun(saved, lesson, open);
  const { opened, settings } = useStore.getState();
  const entry = currentAuditEntry();
  if (entry && opened) auditHistoryEntries.set(opened.world.timeline, entry);
  const panels = Object.fromEntries(saved.view.panels.map((name) => [name, true]));
  if (saved.view.panels.length > 0) useStore.setState({ settings: withoutDetails({ ...settings, panels }) });
  return true;
}

/**
 * Checks a run that was saved under another version of the simulation's rules (`RULES`). Once its replay
 * reaches the saved instant, a different hash makes the page say that the run has changed.
 */
function warnIfHashDiffers({ rules, at, hash }: KeptRun): void {
  if (rules === RULES || hash === null) return;
  const { opened } = useStore.getState();
  const stop = frames.subscribe((frame) => {
    const { opened: now, run } = useStore.getState();
    const isOnItsWay = frame.run !== run?.number || frame.seekTarget !== undefined || frame.hash === null;
    if (now === opened && isOnItsWay) return;
    queueMicrotask(() => stop());
    if (now === opened && frame.at === at && !isSameRun(frame.hash ?? hash, hash))
      useStore.setState({ shared: { from: 'file', rules, verdict: 'other' } });
  });
}
