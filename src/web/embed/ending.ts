// The end of a figure: `until`, or the end of its transcript. Play stops there each time, and Replay or `loop` starts again.
// Boundary: what never comes stops nothing.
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

/** After the last news, so that clients have followed. */
const SETTLE_US = 1_000_000;
/** Long enough to read the result. */
const LOOP_AFTER_MS = 4000;

interface Watch {
  readonly until: Query['until'];
  /** Where `until` has come; null while that is not known. */
  found: number | null;
  /** Notes up to this instant are from before somebody's last action. */
  after: number;
  /** Play has stopped at the end, and nobody has gone back since. */
  isPassed: boolean;
  /** The instant at which the worker has been told to pause. */
  told: number | null;
  own: readonly TimedAction[];
  kept: KeptEnd | null;
}

/** What a figure has found out about its end. It has to know that again when it wakes at the instant `at`. */
export interface KeptEnd extends Pick<Watch, 'found' | 'isPassed'> {
  readonly at: number;
}

const held: { watch: Watch | null; kept: KeptEnd | null } = { watch: null, kept: null };

export const keepEnd = (at: number): KeptEnd => ({
  at,
  found: held.watch?.found ?? null,
  isPassed: held.watch?.isPassed ?? false,
});

/** For the run that is opened next. */
export const restoreEnd = (kept: KeptEnd): void => void (held.kept = kept);

/** A transcript without actions only describes a world, which readers act on. */
export const isScripted = ({ opened } = useStore.getState()): boolean =>
  opened?.world.isScheduled === true && opened.world.timeline.length > 0;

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

/** Where nothing more happens by itself, once that is known. */
function outcomeAt({ at }: Latest): number | undefined {
  const { strip, notes, coming } = useStore.getState();
  const mark = strip.marks.at(-1);
  if (!mark || coming) return undefined;
  const news = notes.findLast(({ type }) => weightOf(type).hold > 0);
  const end = Math.max(mark.at, news?.at ?? 0) + SETTLE_US;
  return at >= end ? end : undefined;
}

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

/** An action before the end may change where the end is. One at the end plays on, unless it is a command, which gets its reply anyway. */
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

/** Follows one run. Returns how to stop. */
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
