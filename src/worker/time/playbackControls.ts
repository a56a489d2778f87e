// Handles the playback controls: play, pause, speed, step, skip, seek, and switching branches.
// Boundary: sets the goal. The clock moves the run there.
import { isAction } from '../../engine/actions/notes.ts';
import { ANSWER_WITHIN_US } from './pendingReplies.ts';
import {
  findMessageTimeBefore,
  findNoteBefore,
  findStepBackTarget,
  findAdjacentTurningPoint,
} from './stepTargets.ts';
import type { StepTarget } from './stepTargets.ts';
import { createBeat, onBeatNote, hurryBeat } from './beats.ts';
import { forgetStopEnds, forgetStopsFrom, stopBefore } from './clickerStops.ts';
import { redirectStopOf } from './redirectStop.ts';
import { seekViaSavedEnd } from './savedEnd.ts';
import { awaitsPreviousResult, revertsSamePress } from './undoing.ts';
import { TURNING_POINT_CHECK_US, expectsTurningPoint, nowOf, finishSeek } from './clock.ts';
import type { PlaybackClock } from './clockState.ts';
import { resetDirector } from '../director/director.ts';
import { tourBudgetFor } from '../director/timeBudget.ts';
import type { StepUnit, ToWorker } from '../protocol.ts';
import { prepareSeek, switchBranch } from '../openRun.ts';
import type { OpenRun, BranchMessage } from '../openRun.ts';

type PlaybackMessage = Extract<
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
      | 'hurry'
      | 'seek'
      | 'watchAgain'
      | 'goLive';
  }
>;

/** A step that finds no note to stop at ends after this much virtual time. */
const MAX_STEP_US = 60_000_000;
/** Every node's cron runs ten times a second. */
const CRON_EVERY_US = 100_000;
/** How long before the last action "watch again" starts: long enough to see the state before that action. */
const LEAD_US = 300_000;

const leavesLiveMessageTypes: ReadonlySet<PlaybackMessage['type']> = new Set([
  'pause',
  'step',
  'skip',
  'seek',
  'watchAgain',
] as const);

export function handlePlaybackMessage(clock: PlaybackClock, message: PlaybackMessage): void {
  const { playback } = clock;
  if (leavesLiveMessageTypes.has(message.type)) playback.isLive = false;
  if (['play', 'pause', 'step'].includes(message.type)) playback.beat = null;
  switch (message.type) {
    case 'goLive':
      return goLive(clock);
    case 'play':
      playback.playing = true;
      playback.steppedTo = 0;
      cancelFastForward(playback);
      return;
    case 'pause':
      playback.playing = false;
      cancelFastForward(playback);
      return;
    case 'pauseAt':
      playback.pauseAt = message.at;
      return;
    case 'speed':
      playback.speed = message.speed;
      return;
    case 'director':
      playback.directed = message.on;
      resetDirector(clock.director, nowOf(clock));
      return;
    case 'step':
      return message.back ? stepBack(clock, message.by) : step(clock, message.by);
    case 'skip':
      return message.back ? skipBack(clock) : skip(clock);
    case 'hurry':
      if (playback.beat) hurryBeat(playback.beat);
      return;
    case 'seek':
      return seek(clock, message.at);
    case 'watchAgain': {
      const [{ served, player }] = clock.sides;
      const last = (served?.acted ?? player.actions).at(-1);
      if (!last) return;
      playback.playing = true;
      return goTo(clock, Math.max(0, last.at - LEAD_US));
    }
  }
}

/** Seeks to an instant. A reopened run that is on its way to its saved end gets there first. */
function seek(clock: PlaybackClock, at: number): void {
  const { fastForward } = clock.playback;
  if (fastForward?.rewindTo === undefined || at >= fastForward.until) goTo(clock, at);
  else clock.playback.fastForward = { ...fastForward, rewindTo: at };
}

function goLive(clock: PlaybackClock): void {
  const [{ served }] = clock.sides;
  if (!served) return;
  clock.playback.playing = clock.playback.isLive = true;
  goTo(clock, served.until);
}

/** Cancels a fast-forward that is in progress, unless it is a seek. */
function cancelFastForward(playback: PlaybackClock['playback']): void {
  if (playback.fastForward && playback.fastForward.to !== 'instant') playback.fastForward = null;
}

function step(clock: PlaybackClock, by: StepUnit): void {
  const { playback } = clock;
  finishSeek(clock);
  playback.steppedTo = 0;
  playback.stepWeight = -1;
  if (by === 'event') return stepToEvent(clock);
  const longest = by === 'cron' ? CRON_EVERY_US : MAX_STEP_US;
  playback.fastForward = { until: nowOf(clock) + longest, to: by };
}

function stepBack(clock: PlaybackClock, by: StepUnit): void {
  const { playback, sides } = clock;
  finishSeek(clock);
  playback.playing = false;
  const now = nowOf(clock);
  switch (by) {
    case 'cron':
      return goTo(clock, Math.max(0, now - CRON_EVERY_US));
    case 'message':
      return goTo(clock, Math.max(0, ...sides.map((side) => findMessageTimeBefore(side, now))));
    case 'event':
      return goToTarget(clock, findStepBackTarget(sides, now, clock.director.scriptEnd));
    case 'note':
      return goToTarget(clock, findNoteBefore(sides, now));
  }
}

/**
 * Steps to the next turning point, an event that the timeline marks. If none has been computed yet but one is
 * expected, it fast-forwards until that event happens.
 */
function stepToEvent(clock: PlaybackClock): void {
  const { playback, sides } = clock;
  const now = nowOf(clock);
  const known = findAdjacentTurningPoint(sides, now, false);
  if (known) {
    playback.playing = false;
    goToTarget(clock, known);
  } else if (expectsTurningPoint(clock)) {
    const goesOn = (at: number): boolean => at < now + MAX_STEP_US && expectsTurningPoint(clock);
    playback.fastForward = { until: now + TURNING_POINT_CHECK_US, to: 'event', goesOn };
  }
}

/**
 * Handles a press of a presentation clicker: starts to play up to the next stop (a `ClickerBeat`), or speeds
 * up the beat that is playing. The actions of this instant belong to the new beat.
 */
function skip(clock: PlaybackClock): void {
  finishSeek(clock);
  const { playback, sides } = clock;
  const { player } = sides[0];
  const now = nowOf(clock);
  const acted = player.log.notes.filter((note) => note.at === now && isAction(note));
  if (playback.beat && acted.length === 0) return hurryBeat(playback.beat);
  const from = Math.max(0, acted.length > 0 ? now - 1 : now);
  const end = playback.clickerStops.get(from) ?? now;
  const knownEnd = end > now ? end : null;
  const beat = createBeat(now, { from, knownEnd, isScripted: player.actions.some(({ at }) => at > now) });
  if (knownEnd === null) forgetStopsFrom(playback.clickerStops, from + 1);
  playback.clickerStops.set(from, knownEnd);
  const redirectStop = redirectStopOf(sides[0]);
  if (redirectStop !== null && redirectStop > now) beat.pauseAt = redirectStop;
  for (const note of acted) onBeatNote(beat, note, sides[0]);
  Object.assign(playback, { beat, playing: true, fastForward: null, steppedTo: 0 });
}

/** Goes back to where the previous clicker press began, or else to the previous turning point. */
function skipBack(clock: PlaybackClock): void {
  finishSeek(clock);
  const { playback, sides, director } = clock;
  const now = nowOf(clock);
  const rest = stopBefore(playback.clickerStops, now);
  playback.playing = false;
  if (rest !== null) return goTo(clock, rest);
  const found = findStepBackTarget(sides, now, director.scriptEnd);
  if (found) goToTarget(clock, found);
}

/**
 * Switches one of the runs to another branch, and seeks. A run that is compared with it seeks to the same
 * instant.
 */
export function switchBranchAndSeek(clock: PlaybackClock, side: OpenRun, message: BranchMessage): void {
  if (side.served) {
    // A served run has only the servers' branch, but it can be watched again from its start.
    if (message.type !== 'restart') return;
    [clock.playback.playing, clock.playback.isLive] = [true, false];
    return goTo(clock, message.at);
  }
  finishSeek(clock);
  const [, compared] = clock.sides;
  const isPaired =
    'withCompared' in message && compared !== undefined && revertsSamePress(side, compared, message.type);
  const shownAt = nowOf(clock);
  const at = switchBranch(side, message);
  if (at === null) return;
  forgetStopEnds(clock.playback.clickerStops);
  if (isPaired) switchBranch(compared, message);
  const until = message.type === 'replaceTimeline' ? message.until : Infinity;
  if (message.type === 'restart' || message.type === 'replaceTimeline')
    clock.playback.playing = until !== null;
  clock.playback.pauseAt = until ?? Infinity;
  const isBrief = message.type === 'replaceTimeline' && message.isBrief;
  clock.director.tourBudget = isBrief ? tourBudgetFor(message.timeline, at) : null;
  goTo(clock, at);
  clock.playback.fastForward =
    message.type === 'undo'
      ? { until: at, to: 'instant', goesOn: () => awaitsPreviousResult(side, shownAt) }
      : seekViaSavedEnd(side, at);
}

/** Seeks to a step's target and shows its note, or seeks to the start if there is no target. */
function goToTarget(clock: PlaybackClock, found: StepTarget | null): void {
  goTo(clock, found?.at ?? 0);
  if (found?.n && clock.playback.fastForward)
    clock.playback.fastForward = { ...clock.playback.fastForward, hold: found };
}

function goTo(clock: PlaybackClock, at: number): void {
  const { sides, director, playback } = clock;
  for (const side of sides) prepareSeek(side, at);
  resetDirector(director, at);
  playback.steppedTo = 0;
  playback.beat = null;
  clock.pendingReplies.clear();
  playback.fastForward = { until: at, to: 'instant' };
}

/**
 * Lets a paused run advance until the reply to a typed line has come. It does nothing during play. `replies`
 * is the number of client replies to wait for, and `lingers` plays on briefly after them.
 */
export function playUntilReply(clock: PlaybackClock, replies = 0, lingers = false): void {
  const { playback } = clock;
  if (playback.playing || (playback.fastForward && playback.fastForward.to !== 'answer')) return;
  playback.fastForward = {
    until: nowOf(clock) + ANSWER_WITHIN_US,
    to: 'answer',
    replies: (playback.fastForward?.replies ?? 0) + replies,
    lingers,
  };
}
