// Pauses a figure at its end, which is `until` or the end of its transcript. Replay or `loop` starts it
// again.
// If the event that `until` names never happens, it does not stop the figure.
import { figureEndStore } from '../../../web/store/figure/figureEndStore.ts';
import type { TimedAction } from '../../../engine/record.ts';
import { leadIn } from '../../../runs/transcript/leadIn.ts';
import { OUTCOME } from '../../../runs/urls/query.ts';
import type { Query } from '../../../runs/urls/query.ts';
import { keepsScheduledActions } from '../../../worker/time/scheduledActions.ts';
import { noteWeightOf } from '../../../worker/director/weights.ts';
import { isMotionReduced } from '../../../web/ui/browser/reducedMotion.ts';
import { filterUserActions } from '../../../web/panels/time/actionText.ts';
import { controls, frames, useStore } from '../../../web/store/index.ts';
import type { LatestFrame } from '../../../web/store/index.ts';
import { endGlide, endGlideIfFinished, currentGlide } from './glide.ts';

/** How long a run goes on after its last important note, so that the clients have caught up. */
const SETTLE_US = 1_000_000;
/** The pause before a loop restarts, long enough to read the result. */
const LOOP_AFTER_MS = 4000;

/** The state that `watchEnd` keeps for one run, to find the figure's end and pause there. */
interface EndTracker {
  readonly until: Query['until'];
  /**
   * The instant of the event that the figure's `until` parameter names, in µs. Null while that is unknown.
   */
  found: number | null;
  /**
   * The instant of the reader's last action in µs, or -1. Only later notes can match the `until` parameter.
   */
  lastActionAt: number;
  /** Whether playback has already stopped at the end. Going back in time resets it. */
  isPassed: boolean;
  /** The instant at which the worker has been asked to pause. */
  pauseRequestedAt: number | null;
  /** The actions that the reader has added to the run. */
  readerActions: readonly TimedAction[];
  saved: SavedEnd | null;
}

/**
 * What is known about a figure's end when its iframe is unloaded. It applies again once the restored run has
 * reached the instant `at`.
 */
export interface SavedEnd extends Pick<EndTracker, 'found' | 'isPassed'> {
  readonly at: number;
}

const endState: { tracker: EndTracker | null; saved: SavedEnd | null } = { tracker: null, saved: null };

export const saveEnd = (at: number): SavedEnd => ({
  at,
  found: endState.tracker?.found ?? null,
  isPassed: endState.tracker?.isPassed ?? false,
});

/** Remembers a saved end, which applies to the next run that opens. */
export const restoreEnd = (saved: SavedEnd): void => void (endState.saved = saved);

/**
 * Whether the run comes from a transcript with actions. A transcript without any only describes a world for
 * readers to act on.
 */
export const isScripted = ({ opened } = useStore.getState()): boolean =>
  opened?.world.isScheduled === true && opened.world.timeline.length > 0;

/** Plays the figure again from its start. A transcript gets its original timeline back. */
export function replay(): void {
  const opening = controls.currentOpening();
  if (!opening) return;
  endGlide();
  const { strip } = useStore.getState();
  const lead = leadIn(strip.actions);
  const now = frames.current()?.at ?? 0;
  const from = opening.from < now ? opening.from : lead;
  if (isScripted()) return controls.replaceTimeline({ ...opening, from }, Infinity);
  controls.seek(lead < now ? Math.max(from, lead) : from);
  controls.play();
}

/**
 * Returns the instant after which nothing more happens without an action. Undefined until the run has reached
 * that instant.
 */
function findOutcomeInstant({ at }: LatestFrame): number | undefined {
  const { strip, notes, coming } = useStore.getState();
  const mark = strip.marks.at(-1);
  if (!mark || coming) return undefined;
  const lastImportantNote = notes.findLast(({ type }) => noteWeightOf(type).hold > 0);
  const end = Math.max(mark.at, lastImportantNote?.at ?? 0) + SETTLE_US;
  return at >= end ? end : undefined;
}

/**
 * Returns the instant at which the figure ends, or Infinity if none is known. It records in `tracker` when
 * the event of `until` happens.
 */
function findEnd(tracker: EndTracker, latest: LatestFrame): number {
  const { until, lastActionAt, readerActions } = tracker;
  if (typeof until === 'number') return until;
  if (latest.playing && until !== null)
    tracker.found ??=
      (until === OUTCOME
        ? findOutcomeInstant(latest)
        : latest.fresh.find(({ type, at }) => type === until && at > lastActionAt)?.at) ?? null;
  const isAsWritten = isScripted() && readerActions.every(({ action }) => keepsScheduledActions(action));
  return Math.min(tracker.found ?? Infinity, (isAsWritten && controls.currentOpening()?.end) || Infinity);
}

/**
 * Updates the tracker when the reader's actions have changed. An action before the end may move the end. An
 * action at the end resumes playback, unless it is a command, which gets its reply anyway.
 */
function trackReaderActions(tracker: EndTracker): void {
  const { branches, strip } = useStore.getState();
  const readerActions = filterUserActions(branches, strip.actions);
  const last = readerActions.at(-1);
  const before = tracker.readerActions.at(-1);
  if (readerActions.length === tracker.readerActions.length && last?.at === before?.at) return;
  tracker.readerActions = readerActions;
  if (!last || last.at < (tracker.found ?? Infinity))
    [tracker.found, tracker.lastActionAt] = [null, last?.at ?? -1];
  if (last && figureEndStore.getState().isEnd && isScripted() && !keepsScheduledActions(last.action))
    controls.play();
}

/** Pauses the run if this frame has reached the figure's end, and updates `figureEndStore`. */
function onFrame(tracker: EndTracker, latest: LatestFrame): void {
  const { at, playing, reset } = latest;
  trackReaderActions(tracker);
  endGlideIfFinished(latest);
  if (tracker.saved && at >= tracker.saved.at) {
    [tracker.found, tracker.isPassed] = [tracker.saved.found, tracker.saved.isPassed];
    tracker.saved = null;
  }
  const end = findEnd(tracker, latest);
  const glide = currentGlide();
  const stopAt = glide?.until ?? end;
  const isSeeking = controls.isSeeking() || useStore.getState().isJumping;
  if (at < end) tracker.isPassed = false;
  if (reset || at >= stopAt) tracker.pauseRequestedAt = null;
  if (at < stopAt && tracker.pauseRequestedAt !== stopAt)
    controls.pauseAt((tracker.pauseRequestedAt = stopAt));
  if (
    at >= end &&
    !glide &&
    !tracker.isPassed &&
    !isSeeking &&
    (playing || at === end || tracker.until === null)
  ) {
    tracker.isPassed = true;
    if (playing) {
      controls.pause();
      controls.seek(end);
    }
  }
  const isEnd = at >= end && !playing && !isSeeking;
  const hasActed = tracker.readerActions.some((timed) => timed.at >= end);
  const goesOn =
    hasActed ||
    (isScripted() && tracker.readerActions.length > 0) ||
    (tracker.isPassed && playing && at > end && !controls.isSeeking());
  const published = figureEndStore.getState();
  // A seek to the end does not use up the worker's pause there, which would swallow the next Play.
  if (isEnd && !published.isEnd && !glide) controls.pauseAt(Infinity);
  if (published.isEnd !== isEnd || published.goesOn !== goesOn) figureEndStore.setState({ isEnd, goesOn });
}

/**
 * Watches the frames of one run, pauses it at its end, and replays it if `loop` is set. Returns the cleanup
 * function.
 */
export function watchEnd(run: number, { until, loop }: Pick<Query, 'until' | 'loop'>): () => void {
  const wanted = until ?? (loop && !isScripted() ? OUTCOME : null);
  const tracker: EndTracker = {
    until: wanted,
    found: null,
    lastActionAt: -1,
    isPassed: false,
    pauseRequestedAt: null,
    readerActions: [],
    saved: endState.saved,
  };
  [endState.tracker, endState.saved] = [tracker, null];
  let timer = 0;
  const stopLooping = figureEndStore.subscribe(({ isEnd, goesOn }) => {
    clearTimeout(timer);
    const prefersReducedMotion = isMotionReduced(useStore.getState().settings.motion);
    if (loop && isEnd && !goesOn && !prefersReducedMotion) timer = window.setTimeout(replay, LOOP_AFTER_MS);
  });
  const stop = frames.subscribe((latest) => latest.run === run && onFrame(tracker, latest));
  return () => {
    stop();
    stopLooping();
    clearTimeout(timer);
    controls.pauseAt(Infinity);
    figureEndStore.setState({ isEnd: false, goesOn: false });
  };
}
