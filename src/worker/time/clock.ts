// How virtual time flows for one run, or for two that are compared: how far a tick takes them, where they stop so that a person
// can follow, how they get to another instant. Two runs share one clock, and the earlier event comes first.
// Boundary: a player knows virtual time only, the director wall time only; here they meet.
import type { Note } from '../../engine/record';
import { nextAt, runUntil, stepUntil } from '../../runs/timeline';
import type { CreateSimulation } from '../../runs/timeline';
import { LINGER_US, ageAnswering, answerPace, endsCommand, hearTerminal } from './answering';
import type { Answering } from './answering';
import {
  followPool,
  createDirector,
  LAB_PACE,
  hear,
  isStill,
  look,
  pace,
  reset,
  spend,
  willEnd,
} from '../director/director';
import type { Director } from '../director/director';
import { favourRedirect } from '../messages/exchanges';
import { ageFraming, frame, paintStrip, surveySoon } from '../frames/frames';
import type { Frame, StepBy } from '../protocol';
import { JUMP_US, SLACK_US } from '../served';
import type { Served } from '../served';
import { createSide, leave, waitOf } from '../side';
import type { Ear, Opening, Side } from '../side';
import type { Found } from './backward';
import { isTurnComing, mostUrgent } from '../director/situation';
import { weightOf } from '../director/weights';
import { hearInBeat, paceIn, restOf, type Beat } from './beats';

/** Wall time, used only to limit the length of a slice. */
export interface Wall {
  now(): number;
  /** A tick blocks for this long at most. It is short where the engine shares its thread with the page. */
  readonly sliceMs: number;
  /** Or for this share of the time between two ticks, if that is longer: an engine in a worker does not block the page. */
  readonly share: number;
}

const EVENTS_BETWEEN_LOOKS = 64;
/** In a worker, a jump within known time gets one long slice, so that the page draws no instants on the way. */
const JUMP_SLICE_MS = 150;
const PAINT_EVERY_US = 200_000;
/** How often a step looks whether a turning point is still to come. */
export const LOOK_EVERY_US = 500_000;

/** On the way to another instant, to the next turning point, note, message or cron tick, or to a terminal's answer. */
interface Rush {
  readonly until: number;
  /** Asked on arrival: whether `until` moves on. */
  readonly goesOn?: (at: number) => boolean;
  readonly to: 'instant' | 'answer' | StepBy;
  /** How many replies to a client are still to come. */
  readonly replies?: number;
  /** After the last of them, it goes on for `LINGER_US`. */
  readonly lingers?: boolean;
  /** The note to hold at on arrival, and the run that it belongs to. */
  readonly hold?: Pick<Found, 'n' | 'side'>;
}

interface Moving {
  playing: boolean;
  speed: number;
  directed: boolean;
  /** The clock stays with the present of a served run, at real speed. */
  isLive: boolean;
  /** Where the run is hurrying to, as fast as it can. */
  rush: Rush | null;
  /** The present press of a clicker, and the instants from which earlier ones set out. */
  beat: Beat | null;
  rests: number[];
  /** Where play pauses once; Infinity for nowhere. */
  last: number;
  /** Virtual µs carried over to the next tick: fractions of a microsecond. */
  owed: number;
  /** The first tick has not come yet. */
  fresh: boolean;
  /** Set by a note during a slice. */
  stop: boolean;
  /** The note that a step stopped at (the heaviest where several came at once), and its weight. */
  steppedTo: number;
  stepWeight: number;
  /** The run whose note holds the picture. */
  holder: Side | null;
  /** The run whose event is being carried out, in case it throws. */
  running: Side | null;
}

export interface Clock {
  /** A run that joins takes its time from the first one. */
  readonly sides: [Side, ...Side[]];
  readonly director: Director;
  readonly moving: Moving;
  readonly answering: Answering;
  readonly wall: Wall;
}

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

/** Puts a second run under the same clock. It hurries to the first one's instant. */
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
  // The terminal reads a line that was typed ahead at the same instant, and that line needs its answer, too.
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

/** How long it takes until a silent node is suspected. */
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
 * Wall time passes: one frame for each run. A page's first tick brings no time: the page draws the world at its start
 * while the run hurries on.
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

/** False when there is more to do in the next tick. */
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

/** The instant, or the latest one that the servers of a served run are known to have reached. */
const withinReach = ({ sides: [{ served }] }: Clock, at: number): number =>
  Math.min(at, served?.until ?? Infinity);

/** A slice or a step may end between two events of one instant. A paused run shows all of them, as a jump does. */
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

/** One slice at the present pace. False when it ended early because the wall clock ran out. */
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

/** Its steps are short, since it ends when nothing more is to come. */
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

/** True when it got there. The strip is painted on the way, since a fast slice may pass over a whole outage. */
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

/** Like `advance`, but nothing on the way stops it. Its strides are longer, so that any instant is reached at once. */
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

/** The run whose turn it is: the events of both come in the order of their instants. */
function next({ sides: [first, second], moving }: Clock): Side {
  return (moving.running = second && nextAt(second.player) < nextAt(first.player) ? second : first);
}

/** Ends the slice here, and brings the other run to the same instant. */
function meet({ sides }: Clock, { player }: Side): false {
  const { now } = player.simulation;
  for (const other of sides) if (other.player.simulation.now < now) while (stepUntil(other.player, now));
  return false;
}

/** False when there is more to do in the next tick. */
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

/** An action counts at the instant that was asked for, so a run that is still on its way there arrives first. */
export function settle(clock: Clock): void {
  while (clock.moving.rush?.to === 'instant') hurry(clock, 0);
}
