// Chooses the instants of a moving figure, and how long each is shown. The page's director plays the run; this keeps the frames in
// which something has happened or a message travels, and a few of each wait. Boundary: instants only; stage.ts draws them.
import { isWorkloadName } from '../../engine/names.ts';
import { leadIn } from '../../runs/transcript/leadIn.ts';
import { headlineAt } from '../../runs/transcript/index.ts';
import type { Mark } from '../../runs/transcript/index.ts';
import { flightStride, messageGroupOf, flightKindsByNumber } from '../../scene/diagram/flights.ts';
import type { Frame } from '../../worker/protocol.ts';
import { movingLimits } from './figure.ts';
import type { FigureRun } from './figure.ts';
import type { Watcher } from './watch.ts';
import type { Work } from './work.ts';

export interface Beat {
  readonly at: number;
  ms: number;
}

/**
 * The shortest time that an image is shown: twenty a second while a message travels. A GIF counts in
 * hundredths.
 */
const TICK_MS = 50;
/** How often the image changes while the run only waits, to update the clock and the client's request. */
const WAIT_MS = 800;
/** How often the image changes while requests are drawn as dots. */
const DOTS_MS = 100;
/** How long the first image of a moving figure is held, so that it can be read. */
const FIRST_MS = 1200;
/** How long the last image of a moving figure stays. */
const LAST_MS = 4000;
/** The longest that a moving figure shows a wait in which nothing happens. */
const IDLE_MS = 1600;
/** The time to read a mark's headline. */
const readingMs = (headline: string): number => Math.min(LAST_MS, 1200 + TICK_MS * headline.length);

/**
 * Returns the instant (µs) at which a figure that ends at `end` starts by default: shortly before its first
 * action.
 */
export const startOf = ({ timeline, view }: FigureRun, end: number): number =>
  leadIn(
    timeline.filter(({ at, action }) => at <= end && action.type !== 'socket' && !view?.setUp?.includes(at)),
  );

/**
 * Whether a message in flight should be animated: one that decides something, or another drawn one if time is
 * slow enough to follow it.
 */
function isTravelling({ flights, at, speed }: Frame): boolean {
  for (let i = 0; i < flights.length; i += flightStride) {
    const [, , number = 0, sentAt = 0, arrivesAt = 0, suspicion] = flights.subarray(i, i + flightStride);
    const group = messageGroupOf(flightKindsByNumber[number] ?? 'ping');
    if (arrivesAt <= at || (group === 'heartbeat' && !suspicion)) continue;
    if (group === 'weight' || 2 * speed * TICK_MS * 1000 < arrivesAt - sentAt) return true;
  }
  return false;
}

/** Returns a key that changes with a person's requests, their replies and the followed key. */
const askedIn = ({ exchanges, keyView }: Frame): string =>
  JSON.stringify([exchanges.filter(({ client }) => !isWorkloadName(client)), keyView]);

const hasNews = ({ notes, nodes, ring, cuts }: Frame): boolean =>
  notes.length > 0 || nodes.length > 0 || ring !== null || cuts !== null;

interface Span {
  readonly from: number;
  readonly until: number;
  readonly hasDots?: boolean;
  readonly marks?: readonly Mark[];
}

/** Gives each mark with a headline an image of its own, which is held long enough to read it. */
function withMarks(beats: readonly Beat[], { from, until, marks = [] }: Span): readonly Beat[] {
  const durations = new Map(beats.map(({ at, ms }) => [at, ms]));
  for (const { at, headline } of marks)
    if (headline !== null && at >= from && at <= until)
      durations.set(at, Math.max(durations.get(at) ?? 0, readingMs(headline)));
  return [...durations].map(([at, ms]) => ({ at, ms })).toSorted((a, b) => a.at - b.at);
}

/** An image that is shown at least this long counts as held. */
const HELD_MS = 1000;

/** Moves each hold to the instant that `restOf` returns. The images on the way stay. */
export function restingOnResults(beats: readonly Beat[], restOf: (at: number) => number): readonly Beat[] {
  const durations = new Map(beats.map(({ at, ms }) => [at, ms]));
  for (const { at, ms } of beats.slice(1)) {
    const rest = ms < HELD_MS ? at : restOf(at);
    if (rest <= at) continue;
    const movedMs = ms - TICK_MS;
    durations.set(at, (durations.get(at) ?? ms) - movedMs).set(rest, (durations.get(rest) ?? 0) + movedMs);
  }
  return [...durations].map(([at, ms]) => ({ at, ms })).toSorted((a, b) => a.at - b.at);
}

/**
 * Plays the run, and returns the instants to draw with their durations. Null if the figure would last longer
 * than the limit.
 */
export function* beatsOf(watcher: Watcher, span: Span): Work<readonly Beat[] | null> {
  const { from, until, hasDots = false, marks = [] } = span;
  let before = yield* watcher.play(from, until);
  let beat: Beat = { at: from, ms: hasDots ? 0 : FIRST_MS };
  const beats = [beat];
  let idle = IDLE_MS;
  for (let wall = FIRST_MS + LAST_MS; before.playing; wall += TICK_MS) {
    if (wall >= movingLimits.seconds * 1000) return null;
    // Turning the director on again skips the slow opening of a page.
    const messages = wall === FIRST_MS + LAST_MS ? [{ type: 'director', on: true } as const] : [];
    const frame = yield { messages, elapsed: TICK_MS };
    const isMoving = isTravelling(frame) || isTravelling(before) || askedIn(frame) !== askedIn(before);
    // The director holds the picture for the run's own headline, which an author's replaces.
    const isRead = frame.holding !== 0 && headlineAt(marks, frame.at) === null;
    const isActive = isMoving || hasDots || frame.notes.length > 0 || isRead;
    idle = isActive ? 0 : idle + TICK_MS;
    before = frame;
    if (idle > IDLE_MS && frame.playing) continue;
    const isDue =
      isMoving ||
      hasNews(frame) ||
      !frame.playing ||
      (frame.holding === 0 && beat.ms >= (hasDots ? DOTS_MS : WAIT_MS));
    if (isDue && frame.at > beat.at) beats.push((beat = { at: frame.at, ms: 0 }));
    beat.ms += TICK_MS;
  }
  beat.ms += LAST_MS;
  const all = withMarks(beats, span);
  return all.reduce((sum, { ms }) => sum + ms, 0) > movingLimits.seconds * 1000 ? null : all;
}
