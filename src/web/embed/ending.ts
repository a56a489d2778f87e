// Pauses a figure at its end, which is `until` or the end of its transcript. Replay or `loop` starts it
// again.
// If the event that `until` names never happens, it does not stop the figure.
import { ending } from '../store/ending';
import type { TimedAction } from '../../engine/record';
import { leadIn } from '../../runs/share/figureScript';
import { OUTCOME } from '../../runs/share/query';
import type { Query } from '../../runs/share/query';
import { keepsScheduled } from '../../worker/time/scheduled';
import { weightOf } from '../../worker/director/weights';
import { isReduced } from '../panels/scene/Stage';
import { ownActions } from '../panels/time/actionText';
import { controls, frames, useStore } from '../store';
import type { Latest } from '../store';
import { endGlide, followGlide, presentGlide } from './glide';

/** How long a run goes on after its last important note, so that the clients have caught up. */
const SETTLE_US = 1_000_000;
/** The pause before a loop restarts, long enough to read the result. */
const LOOP_AFTER_MS = 4000;

/** The state with which one run's end is found and enforced. */
interface Watch {
  readonly until: Query['until'];
  /** The instant at which the event of `until` happened, or null while that is unknown. */
  found: number | null;
  /** The instant of the reader's last action, or -1. Only later notes can match `until`. */
  after: number;
  /** Whether playback has already stopped at the end. Going back in time resets it. */
  isPassed: boolean;
  /** The instant at which the worker has been asked to pause. */
  told: number | null;
  /** The actions that the reader has added to the run. */
  own: readonly TimedAction[];
  kept: KeptEnd | null;
}

/**
 * What is known about a figure's end when its iframe is unloaded. It applies again once the restored run has
 * reached the instant `at`.
 */
export interface KeptEnd extends Pick<Watch, 'found' | 'isPassed'> {
  readonly at: number;
}

const held: { watch: Watch | null; kept: KeptEnd | null } = { watch: null, kept: null };

export const keepEnd = (at: number): KeptEnd => ({
  at,
  found: held.watch?.found ?? null,
  isPassed: held.watch?.isPassed ?? false,
});

/** Remembers a saved end, which applies to the next run that opens. */
export const restoreEnd = (kept: KeptEnd): void => void (held.kept = kept);

/**
 * Whether the run comes from a transcript with actions. A transcript without any only describes a world for
 * readers to act on.
 */
export const isScripted = ({ opened } = useStore.getState()): boolean =>
  opened?.world.isScheduled === true && opened.world.timeline.length > 0;

/** Plays the figure again from its start. A transcript gets its original timeline back. */
export function replay(): void {
  const opening = controls.opened();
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
 * Returns the instant after which nothing more happens without an action, or undefined until the run has
 * reached it.
 */
function outcomeAt({ at }: Latest): number | undefined {
  const { strip, notes, coming } = useStore.getState();
  const mark = strip.marks.at(-1);
  if (!mark || coming) return undefined;
  const news = notes.findLast(({ type }) => weightOf(type).hold > 0);
  const end = Math.max(mark.at, news?.at ?? 0) + SETTLE_US;
  return at >= end ? end : undefined;
}

/**
 * Returns the instant at which the figure ends, or Infinity if none is known. It records in `tracker` when
 * the event of `until` happens.
 */
function endOf(watch: Watch, latest: Latest): number {
  const { until, after, own } = watch;
  if (typeof until === 'number') return until;
  if (latest.playing && until !== null)
    watch.found ??=
      (until === OUTCOME
        ? outcomeAt(latest)
        : latest.fresh.find(({ type, at }) => type === until && at > after)?.at) ?? null;
  const isAsWritten = isScripted() && own.every(({ action }) => keepsScheduled(action));
  return Math.min(watch.found ?? Infinity, (isAsWritten && controls.opened()?.end) || Infinity);
}

/**
 * Updates the tracker when the reader's actions have changed. An action before the end may move the end. An
 * action at the end resumes playback, unless it is a command, which gets its reply anyway.
 */
function followActions(watch: Watch): void {
  const { branches, strip } = useStore.getState();
  const own = ownActions(branches, strip.actions);
  const last = own.at(-1);
  const before = watch.own.at(-1);
  if (own.length === watch.own.length && last?.at === before?.at) return;
  watch.own = own;
  if (!last || last.at < (watch.found ?? Infinity)) [watch.found, watch.after] = [null, last?.at ?? -1];
  if (last && ending.getState().isEnd && isScripted() && !keepsScheduled(last.action)) controls.play();
}

/** Pauses the run if this frame has reached the end, and publishes whether the figure has ended. */
function onFrame(watch: Watch, latest: Latest): void {
  const { at, playing, reset } = latest;
  followActions(watch);
  followGlide(latest);
  if (watch.kept && at >= watch.kept.at) {
    [watch.found, watch.isPassed] = [watch.kept.found, watch.kept.isPassed];
    watch.kept = null;
  }
  const end = endOf(watch, latest);
  const glide = presentGlide();
  const stop = glide?.until ?? end;
  const isMoving = controls.isSeeking() || useStore.getState().isJumping;
  if (at < end) watch.isPassed = false;
  if (reset || at >= stop) watch.told = null;
  if (at < stop && watch.told !== stop) controls.pauseAt((watch.told = stop));
  if (
    at >= end &&
    !glide &&
    !watch.isPassed &&
    !isMoving &&
    (playing || at === end || watch.until === null)
  ) {
    watch.isPassed = true;
    if (playing) {
      controls.pause();
      controls.seek(end);
    }
  }
  const isEnd = at >= end && !playing && !isMoving;
  const hasActed = watch.own.some((timed) => timed.at >= end);
  const goesOn =
    hasActed ||
    (isScripted() && watch.own.length > 0) ||
    (watch.isPassed && playing && at > end && !controls.isSeeking());
  const known = ending.getState();
  // A seek to the end does not use up the worker's pause there, which would swallow the next Play.
  if (isEnd && !known.isEnd && !glide) controls.pauseAt(Infinity);
  if (known.isEnd !== isEnd || known.goesOn !== goesOn) ending.setState({ isEnd, goesOn });
}

/**
 * Watches the frames of one run, pauses it at its end, and replays it if `loop` is set. Returns the cleanup
 * function.
 */
export function watchEnd(run: number, { until, loop }: Pick<Query, 'until' | 'loop'>): () => void {
  const wanted = until ?? (loop && !isScripted() ? OUTCOME : null);
  const watch: Watch = {
    until: wanted,
    found: null,
    after: -1,
    isPassed: false,
    told: null,
    own: [],
    kept: held.kept,
  };
  [held.watch, held.kept] = [watch, null];
  let timer = 0;
  const stopLooping = ending.subscribe(({ isEnd, goesOn }) => {
    clearTimeout(timer);
    const isCalm = isReduced(useStore.getState().settings.motion);
    if (loop && isEnd && !goesOn && !isCalm) timer = window.setTimeout(replay, LOOP_AFTER_MS);
  });
  const stop = frames.subscribe((latest) => latest.run === run && onFrame(watch, latest));
  return () => {
    stop();
    stopLooping();
    clearTimeout(timer);
    controls.pauseAt(Infinity);
    ending.setState({ isEnd: false, goesOn: false });
  };
}
