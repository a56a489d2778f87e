// Captures all that a reload must keep: the open runs with their branches, the comparison, and the presses
// that the engine has yet to answer.
// Boundary: tabRuns.ts stores it, savedRuns.ts parses it, and reopenRun.ts puts it back on the page.
import { isConfigError } from '../../../engine/config.ts';
import { authoredIn } from '../../../runs/share/authored.ts';
import type { KeptRun } from '../../../runs/share/kept.ts';
import { printKept } from '../../../runs/share/printRun.ts';
import { RULES } from '../../../runs/share/rules.ts';
import { setUpIn, titleIn } from '../../../runs/share/sharedView.ts';
import { hasUserActions, print, rootOf } from '../../../runs/timeline/branches.ts';
import type { PrintedBranches } from '../../../runs/timeline/branches.ts';
import type { RunNumber } from '../../../worker/protocol.ts';
import { useSwitching } from '../actions/switching.ts';
import { comparedBranch, comparisonTitle, replayedMitigation, triedOf } from '../runs/openRuns.ts';
import type { SavedMitigationReplay } from '../runs/openRuns.ts';
import { hasRunLoaded, validateOpening } from '../runs/opening.ts';
import { seekThrottle, session } from '../connection/session.ts';
import type { OpenRunHandle, Opening, RunMessage } from '../connection/session.ts';
import type { LatestFrame } from '../state.ts';
import { beside, frames, front, useStore } from '../stores.ts';
import { writeHistory } from '../browserHistory.ts';

export interface SavedRun extends KeptRun {
  /** The name by which entries of the browser's history refer to the run. */
  readonly id: string;
  /** The id of the branch that `beside` shows, unless that is another world. */
  readonly compared?: number;
  readonly mitigationReplay?: SavedMitigationReplay;
  readonly pending?: readonly PendingMessage[];
  /** Set if the run is a lesson's step that the user has not left to experiment. */
  readonly isLessonStep?: boolean;
  readonly design?: Opening['design'];
}

/** A message of the user's whose effect the page had not shown when it was saved. */
export interface PendingMessage {
  readonly message: RunMessage;
  readonly isForBeside: boolean;
}

/** The types of messages that are sent again when a run is reopened. */
export const pendingTypes: ReadonlySet<unknown> = new Set<RunMessage['type']>([
  'act',
  'undo',
  'redo',
  'switchTo',
  'nameBranch',
  'restart',
  'seek',
  'step',
  'play',
  'pause',
]);

/** Whether the user has acted in a saved run, if only by a press that is still pending. */
export const hasActedIn = ({ branches: all, given, pending = [] }: SavedRun): boolean =>
  hasUserActions({ all, given }) || pending.some(({ message }) => message.type === 'act');

/** The id of each run, by what it was opened with. */
export const runIds = new WeakMap<Opening, string>();

export function runIdOf(opening: Opening): string {
  const id = runIds.get(opening) ?? Math.random().toString(36).slice(2);
  runIds.set(opening, id);
  return id;
}

/**
 * The open runs as of the main run's latest frame. That frame confirms the messages to both runs, so a later
 * state of the compared run would count a pending press twice.
 */
const confirmed = new Map<RunNumber, { readonly frame: LatestFrame; readonly tree: PrintedBranches }>();

frames.subscribe(() => {
  confirmed.clear();
  for (const stores of [front, beside]) {
    const frame = stores.frames.current();
    const tree = stores.state.getState().branches;
    if (frame && tree.all.length > 0) confirmed.set(frame.run, { frame, tree });
  }
});

/** Returns the branches and the instant of a run, or those that it was opened with if no frame has shown it. */
function progressOf({ run, opening }: OpenRunHandle) {
  const { frame, tree = opening.branches } = confirmed.get(run) ?? {};
  const root = rootOf(opening.timeline);
  const { current, given, all, redoStack, ends } = tree ?? { ...root, all: print(root) };
  const at = frame ? (frame.seekTarget ?? frame.at) : (opening.resumeAt ?? opening.from);
  const savedEnd = hasRunLoaded() ? 0 : (opening.branches?.ends?.[current] ?? 0); // it may not be there yet
  const end = Math.max(frame?.end ?? 0, savedEnd);
  const hash = frame?.at === at ? frame.hash : null;
  return { current, given, branches: all, redoStack, ends: { ...ends, [current]: end }, at, hash };
}

function toKeptRun(handle: OpenRunHandle): KeptRun | null {
  const { opening } = handle;
  const config = validateOpening(opening);
  if (isConfigError(config)) return null;
  const { seed, preset, from, timeline, repeated, scripted, setUp, since, storedRules } = opening;
  const { playing: isMeantToPlay, speed, director, settings } = useStore.getState();
  const playing = confirmed.get(handle.run)?.frame.playing ?? isMeantToPlay;
  const panels = Object.keys(settings.panels).filter((name) => settings.panels[name]);
  return {
    rules: RULES,
    config,
    seed,
    preset,
    from,
    storedRules,
    scripted,
    repeated: repeated?.map((timed) => timeline.indexOf(timed)),
    view: { playing, speed, director, selection: null, panels, since, ...setUpIn(setUp) },
    ...progressOf(handle),
    ...authoredIn(opening),
  };
}

function pendingMessages(): readonly PendingMessage[] {
  seekThrottle.flush();
  // A reopened run does not go on with a switch of masters, so it must not keep that switch's settings.
  const switching = useSwitching.getState();
  const isSwitching = switching.isUnderWay && frames.current()?.run === session.front?.run;
  const [action, ...followedBy] = isSwitching ? switching.due : [];
  const due = [session.front, session.beside].flatMap((handle) =>
    handle && action ? ({ type: 'act', run: handle.run, action, followedBy } as const) : [],
  );
  return [...session.unconfirmed(), ...due].flatMap(({ run, ...message }) => {
    const isForBeside = run === session.beside?.run;
    const isOpen = isForBeside || run === session.front?.run;
    return isOpen && pendingTypes.has(message.type) ? { message, isForBeside } : [];
  });
}

/**
 * Returns the page's run in its saved form. Returns null if none is open, if its engine threw (it would throw
 * again), or if it is restored in another way: by `hashslot serve`, or as the verdict of an audit.
 */
export function captureRun(): SavedRun | null {
  const { problem, verdict, actedAt } = useStore.getState();
  const { front: first, beside: second } = session;
  const run =
    first && !first.opening.served && !verdict?.isPasted && problem?.kind !== 'panic' && toKeptRun(first);
  if (!run) return null;
  const tried = triedOf();
  return {
    ...run,
    view: { ...run.view, ...titleIn(second && comparisonTitle()) },
    id: runIdOf(first.opening),
    actedAt: actedAt || undefined,
    beside: (second && toKeptRun(second)) ?? undefined,
    compared: comparedBranch() ?? undefined,
    mitigationReplay: tried ? { ...tried, isShown: replayedMitigation() !== null } : undefined,
    pending: pendingMessages(),
    isLessonStep: first.opening.lesson?.isFree === false,
    design: first.opening.design,
  };
}

export const printSavedRun = ({
  id,
  compared,
  mitigationReplay,
  pending,
  isLessonStep,
  design,
  ...run
}: SavedRun): string => printKept(run, { id, compared, mitigationReplay, pending, isLessonStep, design });

/**
 * Reloads the page, and hands the run over in `history.state`. That also works in a figure, and if storage is
 * blocked or full.
 */
export function reloadWithRun(): void {
  try {
    const run = captureRun();
    writeHistory('replaceState', { ...history.state, handedOver: { first: run && printSavedRun(run) } });
  } finally {
    location.reload();
  }
}
