// The playback clock: on each tick of wall time, it advances virtual time and builds the frames. It plays at
// the current speed, stops at notes that the viewer should see, and seeks. Two runs that are compared share
// one clock, and their events run in time order.
// Boundary: a player knows only virtual time, and the director chooses the speed. This file connects them.
import type { Note } from '../../engine/record.ts';
import { nextAt, runUntil, stepUntil } from '../../runs/timeline/index.ts';
import type { CreateSimulation } from '../../runs/timeline/index.ts';
import {
  LINGER_US,
  agePendingReplies,
  pendingReplyPace,
  endsCommand,
  trackPendingReplies,
} from './pendingReplies.ts';
import type { PendingReplies } from './pendingReplies.ts';
import {
  setRealTime,
  onDirectorNote,
  isTimeStopped,
  updateSituation,
  directorPace,
  resetDirector,
  advanceDirector,
  willWaitEnd,
} from '../director/director.ts';
import { createDirector, LAB_PACE } from '../director/directorState.ts';
import { featureNextRedirect } from '../messages/featuredRequestPicker.ts';
import { ageFraming, buildFrame, updateStrip, invalidateSurvey } from '../frames/frames.ts';
import type { Frame } from '../protocol.ts';
import { LIVE_JUMP_LAG_US, MAX_LIVE_LAG_US } from '../servedRun.ts';
import type { ServedRun } from '../servedRun.ts';
import { createOpenRun, prepareSeek, currentSituationOf } from '../openRun.ts';
import type { RunListener, OpenMessage, OpenRun } from '../openRun.ts';
import { seekViaSavedEnd } from './savedEnd.ts';
import type { PlaybackClock, PlaybackState, WallTimeBudget } from './clockState.ts';
import { isTurningPointComing, mostUrgentSituation } from '../director/situation.ts';
import { noteWeightOf } from '../director/weights.ts';
import { onBeatNote, beatPace, beatEndOf, type ClickerBeat } from './beats.ts';
import { followCountdowns } from './countdowns.ts';
import { isRedirectPending } from './redirectStop.ts';

const EVENTS_BETWEEN_TIME_CHECKS = 64;
/**
 * The time budget in a worker for a seek. It is long, since the run stands still while a frame is built and the
 * page answers it, and a short jump should show no instants on the way.
 */
const JUMP_SLICE_MS = 150;
const STRIP_UPDATE_EVERY_US = 200_000;
/** How often a step checks whether a turning point is still to come. */
export const TURNING_POINT_CHECK_US = 500_000;

interface ClockOptions {
  readonly create: CreateSimulation;
  readonly wall: WallTimeBudget;
}

/** Whether requests may queue up in a connection pool or in the application, which is watched in real time. */
const hasQueues = ({ connections, app }: OpenMessage['config']): boolean => connections > 0 || app !== 'none';

export function createClock(opening: OpenMessage, { create, wall }: ClockOptions): PlaybackClock {
  const isRealTime = hasQueues(opening.config);
  const director = createDirector(
    detectionTimeoutMsOf(opening.config),
    isRealTime || opening.config.lab ? LAB_PACE : undefined,
  );
  director.isRealTime = isRealTime;
  director.hasWorkload = opening.config.rate > 0;
  director.scriptEnd = opening.scriptEnd ?? 0;
  const playback: PlaybackState = {
    playing: true,
    speed: 1,
    directed: true,
    isLive: false,
    beat: null,
    clickerStops: new Map(),
    pauseAt: Infinity,
    carryUs: 0,
    isFirstTick: true,
    shouldStop: false,
    steppedTo: 0,
    stepWeight: -1,
    holder: null,
    running: null,
    fastForward: null,
  };
  const pendingReplies: PendingReplies = new Map();
  const side = createOpenRun(opening, create, runListenerOf({ director, playback, pendingReplies }));
  playback.fastForward = seekViaSavedEnd(side, opening.from);
  return { sides: [side], director, playback, pendingReplies, wall };
}

/**
 * Adds a second run to the clock for a comparison, replacing any earlier second run. It fast-forwards to the
 * first run's instant.
 */
export function addComparedRun(
  clock: PlaybackClock,
  opening: OpenMessage,
  create: CreateSimulation,
): OpenRun {
  const side = createOpenRun(opening, create, runListenerOf(clock), clock.sides[0]);
  clock.sides.splice(1, Infinity, side);
  clock.playback.fastForward ??= { until: nowOf(clock), to: 'instant' };
  return side;
}

export const nowOf = ({ sides: [{ player }] }: PlaybackClock): number => player.simulation.now;

const runListenerOf = (
  clock: Pick<PlaybackClock, 'director' | 'playback' | 'pendingReplies'>,
): RunListener => ({
  note: (side, note, isInStory) => onNote(clock, side, note, isInStory),
  flight() {
    if (clock.playback.fastForward?.to === 'message') clock.playback.shouldStop = true;
  },
});

function onNote(
  { director, playback, pendingReplies }: Pick<PlaybackClock, 'director' | 'playback' | 'pendingReplies'>,
  side: OpenRun,
  note: Note,
  isInStory: boolean,
): void {
  const { fastForward } = playback;
  const isDone = trackPendingReplies(pendingReplies, note);
  // The terminal reads a line that was typed ahead at the same instant, and that line needs its reply too.
  if (fastForward?.to === 'answer' && (isDone || note.type === 'typed')) playback.shouldStop = isDone;
  if (fastForward?.replies && endsCommand(note)) {
    playback.fastForward = { ...fastForward, replies: fastForward.replies - 1 };
    playback.shouldStop = fastForward.replies === 1;
  }
  if (playback.isLive || (fastForward && fastForward.to !== 'note' && fastForward.to !== 'event')) return;
  const causesHold = onDirectorNote(director, note);
  if (director.holdNote === note.n) playback.holder = side;
  if (causesHold && note.type === 'redirected') featureNextRedirect(side.framing.traffic.exchanges);
  if (playback.beat) {
    if (isInStory && onBeatNote(playback.beat, note, side)) playback.shouldStop = true;
    return;
  }
  const isStop = side.framing.strip.marks.at(-1)?.n === note.n;
  const isTarget = fastForward?.to === 'event' ? isStop : isInStory;
  if (fastForward ? isTarget : causesHold && playback.directed) playback.shouldStop = true;
  if (fastForward && isTarget) stepTo(playback, side, note);
}

/** Returns how many ms it takes until a silent node is suspected. */
const detectionTimeoutMsOf = (config: OpenMessage['config']): number =>
  config[config.deployment === 'sentinel' ? 'down-after-milliseconds' : 'cluster-node-timeout'];

function stepTo(playback: PlaybackState, side: OpenRun, note: Note): void {
  const { hold } = noteWeightOf(note.type);
  if (hold <= playback.stepWeight) return;
  playback.steppedTo = note.n;
  playback.stepWeight = hold;
  playback.holder = side;
}

/**
 * Advances the clock by `elapsedMs` of wall time, and returns one frame for each run. A page's first tick has
 * no elapsed time and does not advance, so the page can draw the initial world while the run fast-forwards.
 */
export function tickClock(clock: PlaybackClock, elapsedMs: number): readonly Frame[] {
  const { sides, playback, director } = clock;
  for (const { framing } of sides) ageFraming(framing, elapsedMs);
  if (playback.playing) agePendingReplies(clock.pendingReplies, elapsedMs);
  const atStart = playback.isFirstTick && elapsedMs === 0;
  playback.isFirstTick = false;
  const arrived = !atStart && advanceForTick(clock, elapsedMs);
  const { playing, directed, fastForward, steppedTo, holder } = playback;
  const movement = fastForward?.to === 'instant' ? 'jumping' : fastForward || playing ? 'flowing' : 'paused';
  if (movement === 'paused') finishInstant(clock);
  const holding = steppedTo || (directed && !playback.beat ? director.holdNote : 0);
  return sides.map((side) => ({
    ...buildFrame(
      side,
      {
        playing:
          playing || (fastForward !== null && fastForward.to !== 'answer' && fastForward.to !== 'instant'),
        speed: paceOf(clock),
        director: directed,
        ...(playback.isLive && { isLive: true }),
        behind: !arrived,
        holding: holder === side ? holding : 0,
      },
      movement,
    ),
    ...(fastForward?.to === 'instant' && { seekTarget: fastForward.rewindTo ?? fastForward.until }),
    isWaiting:
      playback.beat !== null ||
      willWaitEnd(director, currentSituationOf(side), nowOf(clock)) ||
      isRedirectPending(side),
  }));
}

/**
 * Advances virtual time for one tick, by fast-forwarding or playing. Returns false if work is left for the
 * next tick.
 */
function advanceForTick(clock: PlaybackClock, elapsedMs: number): boolean {
  const { playback, sides } = clock;
  const [{ served }] = sides;
  if (served && playback.isLive && !playback.fastForward && served.until - nowOf(clock) > LIVE_JUMP_LAG_US) {
    prepareSeek(sides[0], served.until);
    playback.fastForward = { until: served.until, to: 'instant' };
  }
  if (playback.fastForward) return continueFastForward(clock, elapsedMs);
  if (!playback.playing) return true;
  const arrived = playback.beat
    ? playBeat(clock, playback.beat, elapsedMs)
    : served && playback.isLive
      ? followLive(clock, served, elapsedMs)
      : playSlice(clock, elapsedMs);
  if (served && nowOf(clock) >= served.until) {
    playback.playing = playback.isLive = !served.isOver;
    resetDirector(clock.director, nowOf(clock));
  }
  return arrived;
}

const followLive = (clock: PlaybackClock, { until }: ServedRun, elapsedMs: number): boolean =>
  advance(clock, Math.max(nowOf(clock) + Math.round(elapsedMs * 1000), until - MAX_LIVE_LAG_US), elapsedMs);

/** Returns `at`, clamped to the latest instant that a served run's servers are known to have reached. */
const clampToServed = ({ sides: [{ served }] }: PlaybackClock, at: number): number =>
  Math.min(at, served?.until ?? Infinity);

/**
 * Runs the remaining events of the current instant. A time slice or a step may end between two of them, but a
 * paused run must show them all, as a seek does.
 */
function finishInstant({ sides, playback }: PlaybackClock): void {
  for (const side of sides) {
    playback.running = side;
    runUntil(side.player, side.player.simulation.now);
  }
}

const paceOf = ({ playback, director, pendingReplies }: PlaybackClock): number =>
  playback.isLive
    ? 1
    : playback.beat
      ? beatPace(playback.beat)
      : playback.directed
        ? pendingReplyPace(pendingReplies, directorPace(director), director.idlePace)
        : playback.speed;

/** Plays one time slice at the current speed. Returns false if the tick's time budget ran out first. */
function playSlice(clock: PlaybackClock, elapsedMs: number): boolean {
  const { sides, director, playback } = clock;
  const now = nowOf(clock);
  const last = now > playback.pauseAt ? Infinity : playback.pauseAt;
  const config = sides[0]?.player.simulation.config;
  setRealTime(director, config !== undefined && hasQueues(config));
  director.hasJob = config !== undefined && config.app !== 'none';
  if (config?.atStart?.deployment) director.nodeTimeoutMs = detectionTimeoutMsOf(config);
  followCountdowns(clock);
  if (playback.directed)
    updateSituation(director, mostUrgentSituation(sides.map(currentSituationOf)), now, last);
  if (playback.directed && isTimeStopped(director) && clock.pendingReplies.size === 0) {
    advanceDirector(director, elapsedMs);
    return true;
  }
  const dueUs = playback.carryUs + elapsedMs * 1000 * paceOf(clock);
  const until = Math.min(now + Math.floor(dueUs), last);
  playback.carryUs = dueUs - Math.floor(dueUs);
  advanceDirector(director, elapsedMs);
  const arrived = advance(clock, until, elapsedMs);
  if (arrived && until === last) [playback.playing, playback.pauseAt] = [false, Infinity];
  return arrived || playback.shouldStop;
}

/**
 * Plays one tick of a clicker's beat, and pauses at its end. The steps are short, since the beat ends as soon
 * as nothing more is to come.
 */
function playBeat(clock: PlaybackClock, beat: ClickerBeat, elapsedMs: number): boolean {
  const { sides, playback, director } = clock;
  const now = nowOf(clock);
  const situation = mostUrgentSituation(sides.map(currentSituationOf));
  const otherWait = isRedirectPending(sides[0]) ? 'gossip' : 'nothing';
  const wait = willWaitEnd(director, situation, now) ? situation.waiting : otherWait;
  const rest = clampToServed(clock, beatEndOf(beat, now, sides[0].player.actions, wait));
  const step = Math.min(STRIP_UPDATE_EVERY_US, Math.ceil(elapsedMs * 1000 * beatPace(beat)));
  beat.wallMs += elapsedMs;
  if (now < rest) advance(clock, Math.min(rest, now + step), elapsedMs);
  else {
    playback.clickerStops.set(beat.from, now);
    [playback.beat, playback.playing, director.holdNote, director.holdLeftMs] = [null, false, 0, 0];
  }
  for (const { framing } of sides) if (step === STRIP_UPDATE_EVERY_US) invalidateSurvey(framing);
  return true;
}

/**
 * Runs events up to `goal`, and returns whether it got there. A note or the time budget may stop it earlier.
 * The strip is updated on the way, since a fast slice may pass over a whole outage.
 */
function advance(clock: PlaybackClock, goal: number, elapsedMs: number): boolean {
  const until = clampToServed(clock, goal);
  const { sides, playback, wall } = clock;
  const end = wall.now() + Math.max(wall.sliceMs, wall.share * elapsedMs);
  let events = 0;
  playback.shouldStop = false;
  for (;;) {
    const stop = Math.min(until, nowOf(clock) + STRIP_UPDATE_EVERY_US);
    for (let side = runWithNextEvent(clock); stepUntil(side.player, stop); side = runWithNextEvent(clock)) {
      if (playback.shouldStop) return alignRuns(clock, side);
      if (++events % EVENTS_BETWEEN_TIME_CHECKS === 0 && wall.now() >= end) return alignRuns(clock, side);
    }
    for (const { player } of sides) while (stepUntil(player, stop));
    if (stop === until) return true;
    for (const { framing, player } of sides) updateStrip(framing, player);
  }
}

/**
 * Runs up to `goal` like `advance`, but no note stops it, and it takes longer strides. Returns false if the
 * time budget ran out first.
 */
function seekTo(clock: PlaybackClock, goal: number, elapsedMs: number): boolean {
  const until = clampToServed(clock, goal);
  const { sides, playback, wall } = clock;
  const end = wall.now() + Math.max(wall.share > 0 ? JUMP_SLICE_MS : wall.sliceMs, wall.share * elapsedMs);
  playback.shouldStop = false;
  for (;;) {
    const from = Math.min(...sides.map(({ player }) => player.simulation.now));
    const stop = Math.min(until, from + STRIP_UPDATE_EVERY_US);
    for (const side of sides) {
      playback.running = side;
      if (side.player.simulation.now <= stop) runUntil(side.player, stop);
      updateStrip(side.framing, side.player);
    }
    if (stop >= until) return true;
    if (wall.now() >= end) return false;
  }
}

/** Returns the run whose next event is earliest, and records it as the running one. */
function runWithNextEvent({ sides: [first, second], playback }: PlaybackClock): OpenRun {
  return (playback.running = second && nextAt(second.player) < nextAt(first.player) ? second : first);
}

/**
 * Brings the other run up to this run's instant when a slice ends early. Returns false, as `advance` does
 * then.
 */
function alignRuns({ sides }: PlaybackClock, { player }: OpenRun): false {
  const { now } = player.simulation;
  for (const other of sides) if (other.player.simulation.now < now) while (stepUntil(other.player, now));
  return false;
}

/** Continues the current fast-forward for one tick. Returns false if work is left for the next tick. */
function continueFastForward(clock: PlaybackClock, elapsedMs: number): boolean {
  const { playback, director } = clock;
  const { fastForward } = playback;
  if (!fastForward) return true;
  const arrived = (fastForward.to === 'instant' ? seekTo : advance)(clock, fastForward.until, elapsedMs);
  if (!arrived && !playback.shouldStop) return false;
  if (arrived && fastForward.goesOn?.(fastForward.until)) {
    playback.fastForward = { ...fastForward, until: fastForward.until + TURNING_POINT_CHECK_US };
    return false;
  }
  if (fastForward.rewindTo !== undefined && fastForward.rewindTo < fastForward.until) {
    for (const side of clock.sides) prepareSeek(side, fastForward.rewindTo);
    playback.fastForward = { until: fastForward.rewindTo, to: 'instant' };
    return false;
  }
  playback.fastForward = null;
  playback.carryUs = 0;
  if (fastForward.lingers && !arrived)
    playback.fastForward = { until: nowOf(clock) + LINGER_US, to: 'answer' };
  if (fastForward.to === 'answer') return playback.fastForward === null;
  if (fastForward.to !== 'instant') playback.playing = false;
  if (fastForward.to === 'instant') clock.pendingReplies.clear(); // what was typed on the way has been answered long ago
  if (fastForward.hold) [playback.steppedTo, playback.holder] = [fastForward.hold.n, fastForward.hold.side];
  resetDirector(director, nowOf(clock));
  return true;
}

export const expectsTurningPoint = ({ sides }: PlaybackClock): boolean =>
  isTurningPointComing(mostUrgentSituation(sides.map(currentSituationOf)));

/**
 * Completes a seek that is in progress, synchronously. An action must apply at the instant that the user
 * asked for.
 */
export function finishSeek(clock: PlaybackClock): void {
  while (clock.playback.fastForward?.to === 'instant') continueFastForward(clock, 0);
}

/** Runs up to an instant synchronously, without stopping at notes. */
export function runAtOnce(clock: PlaybackClock, until: number): void {
  while (!seekTo(clock, until, 0));
}
