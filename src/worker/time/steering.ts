// Handles the playback controls: play, pause, speed, step, skip, seek, and switching branches.
// Boundary: sets the goal. The clock moves the run there.
import { isAction } from '../../engine/actions/notes';
import { ANSWER_WITHIN_US } from './answering';
import { messageBefore, noteBefore, stopBefore, turnBeside } from './backward';
import type { Found } from './backward';
import { createBeat, hearInBeat, hurryBeat } from './beats';
import { LOOK_EVERY_US, isComing, nowOf, settle } from './clock';
import type { Clock } from './clockState';
import { reset } from '../director/director';
import { briefFor } from '../director/haste';
import type { StepBy, ToWorker } from '../protocol';
import { leave, turn } from '../side';
import type { Side, Turn } from '../side';

type Steering = Extract<
  ToWorker,
  {
    type:
      | 'play'
      | 'pause'
      | 'pauseAt'
      | 'speed'
      | 'director'
      | 'step'
      | 'skip'
      | 'seek'
      | 'watchAgain'
      | 'goLive';
  }
>;

/** A step that finds no note to stop at ends after this much virtual time. */
const STEP_AT_MOST_US = 60_000_000;
/** Every node's cron runs ten times a second. */
const CRON_EVERY_US = 100_000;
/** How long before the last action "watch again" starts: long enough to see the calm state. */
const LEAD_US = 300_000;

const looksBack: ReadonlySet<Steering['type']> = new Set([
  'pause',
  'step',
  'skip',
  'seek',
  'watchAgain',
] as const);

export function steer(clock: Clock, message: Steering): void {
  const { playback } = clock;
  if (looksBack.has(message.type)) playback.isLive = false;
  if (['play', 'pause', 'step'].includes(message.type)) playback.beat = null;
  switch (message.type) {
    case 'goLive':
      return goLive(clock);
    case 'play':
      playback.playing = true;
      playback.steppedTo = 0;
      letGo(playback);
      return;
    case 'pause':
      playback.playing = false;
      letGo(playback);
      return;
    case 'pauseAt':
      playback.pauseAt = message.at;
      return;
    case 'speed':
      playback.speed = message.speed;
      return;
    case 'director':
      playback.directed = message.on;
      reset(clock.director, nowOf(clock));
      return;
    case 'step':
      return message.back ? stepBack(clock, message.by) : step(clock, message.by);
    case 'skip':
      return message.back ? skipBack(clock) : skip(clock);
    case 'seek':
      return goTo(clock, message.at);
    case 'watchAgain': {
      const [{ served, player }] = clock.sides;
      const last = (served?.acted ?? player.actions).at(-1);
      if (!last) return;
      playback.playing = true;
      return goTo(clock, Math.max(0, last.at - LEAD_US));
    }
  }
}

function goLive(clock: Clock): void {
  const [{ served }] = clock.sides;
  if (!served) return;
  clock.playback.playing = clock.playback.isLive = true;
  goTo(clock, served.until);
}

/** Cancels a fast-forward that is in progress, unless it is a seek. */
function letGo(playback: Clock['playback']): void {
  if (playback.fastForward && playback.fastForward.to !== 'instant') playback.fastForward = null;
}

function step(clock: Clock, by: StepBy): void {
  const { playback } = clock;
  settle(clock);
  playback.steppedTo = 0;
  playback.stepWeight = -1;
  if (by === 'event') return stepToEvent(clock);
  const longest = by === 'cron' ? CRON_EVERY_US : STEP_AT_MOST_US;
  playback.fastForward = { until: nowOf(clock) + longest, to: by };
}

function stepBack(clock: Clock, by: StepBy): void {
  const { playback, sides } = clock;
  settle(clock);
  playback.playing = false;
  const now = nowOf(clock);
  switch (by) {
    case 'cron':
      return goTo(clock, Math.max(0, now - CRON_EVERY_US));
    case 'message':
      return goTo(clock, Math.max(0, ...sides.map((side) => messageBefore(side, now))));
    case 'event':
      return goToFound(clock, stopBefore(sides, now, clock.director.scriptEnd));
    case 'note':
      return goToFound(clock, noteBefore(sides, now));
  }
}

/**
 * Steps to the next known turning point. If none is known but one is coming, it fast-forwards until it comes.
 */
function stepToEvent(clock: Clock): void {
  const { playback, sides } = clock;
  const now = nowOf(clock);
  const known = turnBeside(sides, now, false);
  if (known) {
    playback.playing = false;
    goToFound(clock, known);
  } else if (isComing(clock)) {
    const goesOn = (at: number): boolean => at < now + STEP_AT_MOST_US && isComing(clock);
    playback.fastForward = { until: now + LOOK_EVERY_US, to: 'event', goesOn };
  }
}

/**
 * Handles a clicker press: starts a beat, or speeds up the current one. The actions of this instant belong to
 * the new beat.
 */
function skip(clock: Clock): void {
  settle(clock);
  const { playback, sides } = clock;
  const { player } = sides[0];
  const now = nowOf(clock);
  const acted = player.log.notes.filter((note) => note.at === now && isAction(note));
  if (playback.beat && acted.length === 0) return hurryBeat(playback.beat);
  const beat = createBeat(
    now,
    player.actions.some(({ at }) => at > now),
  );
  for (const note of acted) hearInBeat(beat, note, sides[0]);
  const from = Math.max(0, acted.length > 0 ? now - 1 : now);
  Object.assign(playback, {
    beat,
    playing: true,
    fastForward: null,
    steppedTo: 0,
    beatStarts: [...playback.beatStarts.filter((at) => at < from), from],
  });
}

/** Goes back to where the previous clicker press began, or else to the previous turning point. */
function skipBack(clock: Clock): void {
  settle(clock);
  const { playback, sides, director } = clock;
  const now = nowOf(clock);
  const rest = playback.beatStarts.findLast((at) => at < now);
  playback.playing = false;
  if (rest !== undefined) return goTo(clock, rest);
  const found = stopBefore(sides, now, director.scriptEnd);
  if (found) goToFound(clock, found);
}

/**
 * Switches one of the runs to another branch, and seeks. A run that is compared with it seeks to the same
 * instant.
 */
export function turnTo(clock: Clock, side: Side, message: Turn): void {
  if (side.served) {
    // A served run has only the servers' branch, but it can be watched again from its start.
    if (message.type !== 'restart') return;
    [clock.playback.playing, clock.playback.isLive] = [true, false];
    return goTo(clock, message.at);
  }
  settle(clock);
  const at = turn(side, message);
  if (at === null) return;
  const until = message.type === 'replaceTimeline' ? message.until : Infinity;
  if (message.type === 'restart' || message.type === 'replaceTimeline')
    clock.playback.playing = until !== null;
  clock.playback.pauseAt = until ?? Infinity;
  const isBrief = message.type === 'replaceTimeline' && message.isBrief;
  clock.director.tourBudget = isBrief ? briefFor(message.timeline, at) : null;
  goTo(clock, at);
}

/** Seeks to a step's target and holds at its note, or seeks to the start if there is no target. */
function goToFound(clock: Clock, found: Found | null): void {
  goTo(clock, found?.at ?? 0);
  if (found?.n && clock.playback.fastForward)
    clock.playback.fastForward = { ...clock.playback.fastForward, hold: found };
}

function goTo(clock: Clock, at: number): void {
  const { sides, director, playback } = clock;
  for (const side of sides) leave(side, at);
  reset(director, at);
  playback.steppedTo = 0;
  playback.beat = null;
  clock.pendingReplies.clear();
  playback.fastForward = { until: at, to: 'instant' };
}

/**
 * Lets a paused run advance until the reply to a typed line has come. It does nothing during play. `replies`
 * is the number of client replies to wait for, and `lingers` plays on briefly after them.
 */
export function answerSoon(clock: Clock, replies = 0, lingers = false): void {
  const { playback } = clock;
  if (playback.playing || (playback.fastForward && playback.fastForward.to !== 'answer')) return;
  playback.fastForward = {
    until: nowOf(clock) + ANSWER_WITHIN_US,
    to: 'answer',
    replies: (playback.fastForward?.replies ?? 0) + replies,
    lingers,
  };
}
