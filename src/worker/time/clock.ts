// The playback clock: on each tick of wall time, it advances virtual time and builds the frames. It plays at
// the current speed, stops at notes that the viewer should see, and seeks. Two runs that are compared share
// one clock, and their events run in time order.
// Boundary: a player knows only virtual time, and the director chooses the speed. This file connects them.
import type { Note } from '../../engine/record';
import { nextAt, runUntil, stepUntil } from '../../runs/timeline';
import type { CreateSimulation } from '../../runs/timeline';
import { LINGER_US, ageAnswering, answerPace, endsCommand, hearTerminal } from './answering';
import type { Answering } from './answering';
import { followPool, hear, isStill, look, pace, reset, spend, willEnd } from '../director/director';
import { createDirector, LAB_PACE } from '../director/directorState';
import { favourRedirect } from '../messages/exchanges';
import { ageFraming, frame, paintStrip, surveySoon } from '../frames/frames';
import type { Frame } from '../protocol';
import { JUMP_US, SLACK_US } from '../served';
import type { Served } from '../served';
import { createSide, leave, waitOf } from '../side';
import type { Ear, Opening, Side } from '../side';
import type { Clock, Moving, Wall } from './clockState';
import { isTurnComing, mostUrgent } from '../director/situation';
import { weightOf } from '../director/weights';
import { hearInBeat, paceIn, restOf, type Beat } from './beats';

const EVENTS_BETWEEN_LOOKS = 64;
/**
 * The time budget in a worker for a seek within known time. It is long, so that the page draws no instants on
 * the way.
 */
const JUMP_SLICE_MS = 150;
const PAINT_EVERY_US = 200_000;
/** How often a step checks whether a turning point is still to come. */
export const LOOK_EVERY_US = 500_000;

interface Means {
  readonly create: CreateSimulation;
  readonly wall: Wall;
}

export function createClock(opening: Opening, { create, wall }: Means): Clock {
  const isRealTime = opening.config.connections > 0;
  const director = createDirector(
    silenceOf(opening.config),
    isRealTime || opening.config.lab ? LAB_PACE : undefined,
  );
  director.isRealTime = isRealTime;
  director.hasWorkload = opening.config.rate > 0;
  director.scriptEnd = opening.scriptEnd ?? 0;
  const moving: Moving = {
    playing: true,
    speed: 1,
    directed: true,
    isLive: false,
    beat: null,
    rests: [],
    last: Infinity,
    owed: 0,
    fresh: true,
    stop: false,
    steppedTo: 0,
    stepWeight: -1,
    holder: null,
    running: null,
    rush: { until: opening.from, to: 'instant' },
  };
  const answering: Answering = new Map();
  const side = createSide(opening, create, earOf({ director, moving, answering }));
  return { sides: [side], director, moving, answering, wall };
}

/**
 * Adds a second run to the clock for a comparison, replacing any earlier second run. It fast-forwards to the
 * first run's instant.
 */
export function join(clock: Clock, opening: Opening, create: CreateSimulation): Side {
  const side = createSide(opening, create, earOf(clock), clock.sides[0]);
  clock.sides.splice(1, Infinity, side);
  clock.moving.rush ??= { until: nowOf(clock), to: 'instant' };
  return side;
}

export const nowOf = ({ sides: [{ player }] }: Clock): number => player.simulation.now;

const earOf = (clock: Pick<Clock, 'director' | 'moving' | 'answering'>): Ear => ({
  note: (side, note, isInStory) => onNote(clock, side, note, isInStory),
  flight() {
    if (clock.moving.rush?.to === 'message') clock.moving.stop = true;
  },
});

function onNote(
  { director, moving, answering }: Pick<Clock, 'director' | 'moving' | 'answering'>,
  side: Side,
  note: Note,
  isInStory: boolean,
): void {
  const { rush } = moving;
  const isDone = hearTerminal(answering, note);
  // The terminal reads a line that was typed ahead at the same instant, and that line needs its reply too.
  if (rush?.to === 'answer' && (isDone || note.type === 'typed')) moving.stop = isDone;
  if (rush?.replies && endsCommand(note)) {
    moving.rush = { ...rush, replies: rush.replies - 1 };
    moving.stop = rush.replies === 1;
  }
  if (moving.isLive || (rush && rush.to !== 'note' && rush.to !== 'event')) return;
  const hasWeight = hear(director, note);
  if (director.holding === note.n) moving.holder = side;
  if (hasWeight && note.type === 'redirected') favourRedirect(side.framing.traffic.exchanges);
  if (moving.beat) {
    if (isInStory && hearInBeat(moving.beat, note, side)) moving.stop = true;
    return;
  }
  const isStop = side.framing.strip.marks.at(-1)?.n === note.n;
  const isMeant = rush?.to === 'event' ? isStop : isInStory;
  if (rush ? isMeant : hasWeight && moving.directed) moving.stop = true;
  if (rush && isMeant) stepTo(moving, side, note);
}

/** Returns how many ms it takes until a silent node is suspected. */
const silenceOf = (config: Opening['config']): number =>
  config[config.deployment === 'sentinel' ? 'down-after-milliseconds' : 'cluster-node-timeout'];

function stepTo(moving: Moving, side: Side, note: Note): void {
  const { hold } = weightOf(note.type);
  if (hold <= moving.stepWeight) return;
  moving.steppedTo = note.n;
  moving.stepWeight = hold;
  moving.holder = side;
}

/**
 * Advances the clock by `elapsedMs` of wall time, and returns one frame for each run. A page's first tick has
 * no elapsed time and does not advance, so the page can draw the initial world while the run fast-forwards.
 */
export function tick(clock: Clock, elapsedMs: number): readonly Frame[] {
  const { sides, moving, director } = clock;
  for (const { framing } of sides) ageFraming(framing, elapsedMs);
  if (moving.playing) ageAnswering(clock.answering, elapsedMs);
  const atStart = moving.fresh && elapsedMs === 0;
  moving.fresh = false;
  const arrived = !atStart && move(clock, elapsedMs);
  const { playing, directed, rush, steppedTo, holder } = moving;
  const movement = rush?.to === 'instant' ? 'jumping' : rush || playing ? 'flowing' : 'paused';
  if (movement === 'paused') finishInstant(clock);
  const holding = steppedTo || (directed && !moving.beat ? director.holding : 0);
  return sides.map((side) => ({
    ...frame(
      side,
      {
        playing: playing || (rush !== null && rush.to !== 'answer' && rush.to !== 'instant'),
        speed: paceOf(clock),
        director: directed,
        ...(moving.isLive && { isLive: true }),
        behind: !arrived,
        holding: holder === side ? holding : 0,
      },
      movement,
    ),
    isWaiting: moving.beat !== null || willEnd(director, waitOf(side), nowOf(clock)),
  }));
}

/**
 * Advances virtual time for one tick, by fast-forwarding or playing. Returns false if work is left for the
 * next tick.
 */
function move(clock: Clock, elapsedMs: number): boolean {
  const { moving, sides } = clock;
  const [{ served }] = sides;
  if (served && moving.isLive && !moving.rush && served.until - nowOf(clock) > JUMP_US) {
    leave(sides[0], served.until);
    moving.rush = { until: served.until, to: 'instant' };
  }
  if (moving.rush) return hurry(clock, elapsedMs);
  if (!moving.playing) return true;
  const arrived = moving.beat
    ? playBeat(clock, moving.beat, elapsedMs)
    : served && moving.isLive
      ? keepUp(clock, served, elapsedMs)
      : flow(clock, elapsedMs);
  if (served && nowOf(clock) >= served.until) {
    moving.playing = moving.isLive = !served.isOver;
    reset(clock.director, nowOf(clock));
  }
  return arrived;
}

const keepUp = (clock: Clock, { until }: Served, elapsedMs: number): boolean =>
  advance(clock, Math.max(nowOf(clock) + Math.round(elapsedMs * 1000), until - SLACK_US), elapsedMs);

/** Returns `at`, clamped to the latest instant that a served run's servers are known to have reached. */
const withinReach = ({ sides: [{ served }] }: Clock, at: number): number =>
  Math.min(at, served?.until ?? Infinity);

/**
 * Runs the remaining events of the current instant. A time slice or a step may end between two of them, but a
 * paused run must show them all, as a seek does.
 */
function finishInstant({ sides, moving }: Clock): void {
  for (const side of sides) {
    moving.running = side;
    runUntil(side.player, side.player.simulation.now);
  }
}

const paceOf = ({ moving, director, answering }: Clock): number =>
  moving.isLive
    ? 1
    : moving.beat
      ? paceIn(moving.beat)
      : moving.directed
        ? answerPace(answering, pace(director), director.usual)
        : moving.speed;

/** Plays one time slice at the current speed. Returns false if the tick's time budget ran out first. */
function flow(clock: Clock, elapsedMs: number): boolean {
  const { sides, director, moving } = clock;
  const now = nowOf(clock);
  const last = now > moving.last ? Infinity : moving.last;
  const config = sides[0]?.player.simulation.config;
  followPool(director, (config?.connections ?? 0) > 0);
  if (config?.atStart?.deployment) director.nodeTimeoutMs = silenceOf(config);
  if (moving.directed) look(director, mostUrgent(sides.map(waitOf)), now, last);
  if (moving.directed && isStill(director) && clock.answering.size === 0) {
    spend(director, elapsedMs);
    return true;
  }
  const owed = moving.owed + elapsedMs * 1000 * paceOf(clock);
  const until = Math.min(now + Math.floor(owed), last);
  moving.owed = owed - Math.floor(owed);
  spend(director, elapsedMs);
  const arrived = advance(clock, until, elapsedMs);
  if (arrived && until === last) [moving.playing, moving.last] = [false, Infinity];
  return arrived || moving.stop;
}

/**
 * Plays one tick of a clicker's beat, and pauses at its end. The steps are short, since the beat ends as soon
 * as nothing more is to come.
 */
function playBeat(clock: Clock, beat: Beat, elapsedMs: number): boolean {
  const { sides, moving, director } = clock;
  const now = nowOf(clock);
  const situation = mostUrgent(sides.map(waitOf));
  const wait = willEnd(director, situation, now) ? situation.waiting : 'nothing';
  const rest = withinReach(clock, restOf(beat, now, sides[0].player.actions, wait));
  const step = Math.min(PAINT_EVERY_US, Math.ceil(elapsedMs * 1000 * paceIn(beat)));
  beat.wallMs += elapsedMs;
  if (now < rest) advance(clock, Math.min(rest, now + step), elapsedMs);
  else [moving.beat, moving.playing, director.holding, director.left] = [null, false, 0, 0];
  for (const { framing } of sides) if (step === PAINT_EVERY_US) surveySoon(framing);
  return true;
}

/**
 * Runs events up to `goal`, and returns whether it got there. A note or the time budget may stop it earlier.
 * The strip is updated on the way, since a fast slice may pass over a whole outage.
 */
function advance(clock: Clock, goal: number, elapsedMs: number): boolean {
  const until = withinReach(clock, goal);
  const { sides, moving, wall } = clock;
  const end = wall.now() + Math.max(wall.sliceMs, wall.share * elapsedMs);
  let events = 0;
  moving.stop = false;
  for (;;) {
    const stop = Math.min(until, nowOf(clock) + PAINT_EVERY_US);
    for (let side = next(clock); stepUntil(side.player, stop); side = next(clock)) {
      if (moving.stop) return meet(clock, side);
      if (++events % EVENTS_BETWEEN_LOOKS === 0 && wall.now() >= end) return meet(clock, side);
    }
    for (const { player } of sides) while (stepUntil(player, stop));
    if (stop === until) return true;
    for (const { framing, player } of sides) paintStrip(framing, player);
  }
}

/**
 * Runs up to `goal` like `advance`, but no note stops it, and it takes longer strides. Returns false if the
 * time budget ran out first.
 */
function rushTo(clock: Clock, goal: number, elapsedMs: number): boolean {
  const until = withinReach(clock, goal);
  const { sides, moving, wall } = clock;
  const isNear = wall.share > 0 && until <= sides[0].player.end;
  const end = wall.now() + Math.max(isNear ? JUMP_SLICE_MS : wall.sliceMs, wall.share * elapsedMs);
  moving.stop = false;
  for (;;) {
    const from = Math.min(...sides.map(({ player }) => player.simulation.now));
    const stop = Math.min(until, from + PAINT_EVERY_US);
    for (const side of sides) {
      moving.running = side;
      if (side.player.simulation.now <= stop) runUntil(side.player, stop);
      paintStrip(side.framing, side.player);
    }
    if (stop >= until) return true;
    if (wall.now() >= end) return false;
  }
}

/** Returns the run whose next event is earliest, and records it as the running one. */
function next({ sides: [first, second], moving }: Clock): Side {
  return (moving.running = second && nextAt(second.player) < nextAt(first.player) ? second : first);
}

/**
 * Brings the other run up to this run's instant when a slice ends early. Returns false, as `advance` does
 * then.
 */
function meet({ sides }: Clock, { player }: Side): false {
  const { now } = player.simulation;
  for (const other of sides) if (other.player.simulation.now < now) while (stepUntil(other.player, now));
  return false;
}

/** Continues the current fast-forward for one tick. Returns false if work is left for the next tick. */
function hurry(clock: Clock, elapsedMs: number): boolean {
  const { moving, director } = clock;
  const { rush } = moving;
  if (!rush) return true;
  const arrived = (rush.to === 'instant' ? rushTo : advance)(clock, rush.until, elapsedMs);
  if (!arrived && !moving.stop) return false;
  if (arrived && rush.goesOn?.(rush.until)) {
    moving.rush = { ...rush, until: rush.until + LOOK_EVERY_US };
    return false;
  }
  moving.rush = null;
  moving.owed = 0;
  if (rush.lingers && !arrived) moving.rush = { until: nowOf(clock) + LINGER_US, to: 'answer' };
  if (rush.to === 'answer') return moving.rush === null;
  if (rush.to !== 'instant') moving.playing = false;
  if (rush.to === 'instant') clock.answering.clear(); // what was typed on the way has been answered long ago
  if (rush.hold) [moving.steppedTo, moving.holder] = [rush.hold.n, rush.hold.side];
  reset(director, nowOf(clock));
  return true;
}

export const isComing = ({ sides }: Clock): boolean => isTurnComing(mostUrgent(sides.map(waitOf)));

/**
 * Completes a seek that is in progress, synchronously. An action must apply at the instant that the user
 * asked for.
 */
export function settle(clock: Clock): void {
  while (clock.moving.rush?.to === 'instant') hurry(clock, 0);
}
