// Animates messages as dots that travel between nodes. Only messages that were really on the wire are drawn,
// and each is slowed down enough to be seen.
// Boundary: no DOM; the caller passes in the elapsed wall time.
import { mayJoinInMesh, meshPath } from './mesh.ts';
import {
  messageGroupOf,
  isRoutineMessage,
  isVoting,
  minTravelMsOf,
  maxMessagesDrawn,
  readFlights,
} from './flights.ts';
import type { FlightRecord, MessageDotKind } from './flights.ts';
import type { TrackCrossings, Layout } from './layout.ts';
import { pathLength } from './paths.ts';
import type { Path } from './paths.ts';
import type { StageInput } from './input.ts';

/** One message on its way across the stage. */
export interface MessageDot extends FlightRecord {
  readonly shard: number;
  path: Path;
  /** The fraction of its path that the dot has covered, 0…1. */
  progress: number;
  /** The fraction of its path at which the dot leaves the track that bus messages share. */
  trackExit: number;
  /** The fraction of its path at which a lost message stops. */
  stopsAt: number;
  /** The wall time that the dot takes for its whole path. */
  travelMs: number;
  /** The wall time since the dot started. */
  shownMs: number;
  /** The wall ms since a lost message stopped and began to fade. */
  fading: number;
  /**
   * The dot of the same broadcast that travels furthest. This dot is drawn as part of its lead until it
   * reaches its own `trackExit`.
   */
  lead: MessageDot | null;
  /** The dot of the message that this message answers. The answer starts only when that dot has arrived. */
  readonly after: MessageDot | null;
  hasMetArrows?: boolean;
  isHidden?: boolean;
  /** Whether the message is drawn as an arrow instead of a dot. */
  isArrow?: boolean;
  gone: boolean;
}

/** The mutable state of the animation: all moving dots, and the values that they need from the last input. */
export interface MessageAnimation {
  movers: MessageDot[];
  /** The keys of the messages in the current input. They are kept so that no dot is started twice. */
  currentKeys: Set<string>;
  /** The keys of the messages in the previous input. */
  previousKeys: Set<string>;
  lastFlights: Float64Array | null;
  at: number;
  playing: boolean;
  generation: number;
  layout: Layout | null;
  walls: TrackCrossings;
  /** The opacity of routine messages, 0…1. They fade out during a vote. */
  routine: number;
  voting: boolean;
}

/** The minimum angle along the track between a message in flight and its sender, radians. */
const MIN_START_ANGLE = 0.5;
/** How long a lost message takes to fade out at the cut, wall ms. */
const LOST_FADE_MS = 700;
const ROUTINE_FADE_MS = 350;
/** The minimum wall time for which a message stays on the track under reduced motion. */
const MIN_STILL_MS = 1200;
/** The wall time for which a deciding message, such as a vote, travels on screen in a served run. */
const LIVE_TRAVEL_MS = 450;
/** In a served run, the virtual time after a deciding message's arrival at which its dot is dropped. */
const MAX_LIVE_DELAY_US = 1_000_000;

export const createMessageAnimation = (): MessageAnimation => ({
  movers: [],
  currentKeys: new Set(),
  previousKeys: new Set(),
  lastFlights: null,
  at: 0,
  playing: false,
  generation: -1,
  layout: null,
  walls: [],
  routine: 1,
  voting: false,
});

/**
 * Returns the path of a message between two nodes, or null if either node is not drawn. Replication data
 * follows its replication link. Bus messages follow `layout.track`, a route that they share, if the view has
 * one.
 */
export function messagePath(from: string, to: string, kind: MessageDotKind, layout: Layout): Path | null {
  const { positions, track } = layout;
  const a = positions.get(from);
  const b = positions.get(to);
  if (!a || !b) return null;
  if (messageGroupOf(kind) === 'data') return layout.route(a, b, layout);
  if (track) return track.path(a, b, layout);
  if (messageGroupOf(kind) === 'weight') return layout.arrowLines(a, b, layout)[0] ?? null;
  return layout.geometry ? meshPath(a, b, layout) : layout.route(a, b, layout);
}

/**
 * Makes each bus message's dot follow the arrow between the same two nodes, if there is one. While there are
 * arrows, the other bus messages are hidden, because their dots would be mistaken for the arrows. Among cards
 * and rows they always are, since they would follow no line.
 */
export function followArrows(
  { movers, layout }: MessageAnimation,
  arrows: readonly Pick<MessageDot, 'from' | 'to' | 'path'>[],
): void {
  for (const mover of movers) {
    const arrow = arrows.find(({ from, to }) => from === mover.from && to === mover.to);
    const isBus = messageGroupOf(mover.kind) !== 'data';
    if (arrow && isBus) mover.path = arrow.path;
    mover.isArrow = isBus && arrow !== undefined;
    mover.hasMetArrows ||= arrows.length > 0;
    mover.isHidden = isBus && !arrow && (mover.hasMetArrows || layout?.hidesHeartbeats === true);
  }
}

export const isLostMessage = ({ arrivesAt }: Pick<MessageDot, 'arrivesAt'>): boolean =>
  Number.isNaN(arrivesAt);

/**
 * Returns the furthest progress that a dot may have now. It arrives on screen only when it has arrived in the
 * simulation.
 */
function maxProgressOf(mover: MessageDot, { at, layout }: MessageAnimation): number {
  const { sentAt, arrivesAt, path } = mover;
  if (isLostMessage(mover)) return mover.stopsAt;
  if (arrivesAt <= at) return 1;
  const minProgress = Math.min(
    0.5,
    (MIN_START_ANGLE * (layout?.geometry?.road ?? 0)) / Math.max(1, pathLength(path)),
  );
  return Math.max(minProgress, Math.min(0.95, (at - sentAt) / (arrivesAt - sentAt)));
}

/**
 * Returns the progress limit of a dot that has a `lead`: it moves with the lead until its own path leaves the
 * track, and then alone.
 */
function progressBehindLead(mover: MessageDot, limit: number): number {
  const { lead, trackExit, path } = mover;
  if (!lead || lead.gone) return limit;
  const leadProgress = (lead.progress * pathLength(lead.path)) / Math.max(1, pathLength(path));
  return leadProgress < trackExit ? leadProgress : limit < 1 ? trackExit : 1;
}

/** Whether the message is still drawn as one dot with its `lead`. */
export const isMergedWithLead = ({ lead, progress, trackExit }: MessageDot): boolean =>
  lead !== null && !lead.gone && progress < trackExit;

// ── Setting out ────────────────────────────────────────────────────────────────────────────────────────────────

function shouldAnimate(
  { kind, from, to, arrivesAt }: FlightRecord,
  input: StageInput,
  { voting, layout }: MessageAnimation,
): boolean {
  const { settings, playing, at } = input;
  if (!playing && arrivesAt <= at) return false;
  if (!isRoutineMessage(kind)) return true;
  if (voting || (settings.reducedMotion && playing)) return false;
  // A heartbeat is drawn only where there is a line for it to follow.
  const hasLine = layout?.geometry
    ? layout.track !== undefined || mayJoinInMesh([from, to], input)
    : !layout?.hidesHeartbeats;
  return messageGroupOf(kind) !== 'heartbeat' || (settings.heartbeats && hasLine);
}

function createDot(
  record: FlightRecord,
  { speed, isLive }: StageInput,
  layout: Layout,
  { movers: others, walls }: MessageAnimation,
): MessageDot | null {
  const path = messagePath(record.from, record.to, record.kind, layout);
  if (!path) return null;
  const { from, to, kind, sentAt, arrivesAt } = record;
  const simulatedMs = isLostMessage(record) ? 0 : (arrivesAt - sentAt) / 1000 / Math.max(speed, 1e-6);
  const after = others.find(
    (other) =>
      other.from === to &&
      other.to === from &&
      other.arrivesAt <= sentAt &&
      messageGroupOf(other.kind) === messageGroupOf(kind),
  );
  return {
    ...record,
    shard: layout.positions.get(from)?.shard ?? 0,
    path,
    progress: 0,
    trackExit: trackExitOf(to, path, layout),
    stopsAt: lossPointOf(from, to, path, layout, walls),
    travelMs: Math.min(
      3000,
      Math.max(
        isLive && messageGroupOf(kind) === 'weight' ? LIVE_TRAVEL_MS : minTravelMsOf(kind),
        simulatedMs,
      ),
    ),
    shownMs: 0,
    fading: 0,
    lead: null,
    after: after ?? null,
    gone: false,
  };
}

function trackExitOf(to: string, path: Path, layout: Layout): number {
  const position = layout.positions.get(to);
  return (position && layout.track?.exit(position, path, layout)) ?? 1;
}

/**
 * Returns the fraction of its path at which a lost message stops: at the first cut, or half way if no cut is
 * known.
 */
function lossPointOf(from: string, to: string, path: Path, layout: Layout, walls: TrackCrossings): number {
  const a = layout.positions.get(from);
  const b = layout.positions.get(to);
  return (a && b && layout.track?.cut([a, b], path, layout, walls)) ?? 0.5;
}

/**
 * Merges the messages that one node sends to many at once into one dot for each direction of the track. They
 * split off one by one.
 */
function mergeBroadcasts(newDots: readonly MessageDot[], { positions, track }: Layout): void {
  if (!track) return;
  const leads = new Map<string, MessageDot>();
  const broadcastKey = ({ kind, from, to }: MessageDot): string => {
    const a = positions.get(from);
    const b = positions.get(to);
    return `${kind} ${from} ${a && b && track.isForward(a, b)}`;
  };
  const decisive = newDots.filter(
    (mover) => messageGroupOf(mover.kind) === 'weight' && !isLostMessage(mover),
  );
  for (const mover of decisive) {
    const lead = leads.get(broadcastKey(mover));
    if (!lead || pathLength(mover.path) > pathLength(lead.path)) leads.set(broadcastKey(mover), mover);
  }
  for (const mover of decisive) {
    const lead = leads.get(broadcastKey(mover));
    if (!lead || lead === mover) continue;
    mover.lead = lead;
    mover.travelMs = (lead.travelMs * pathLength(mover.path)) / pathLength(lead.path);
  }
}

/**
 * Updates the animation from a new input, and starts a dot for each new message. A paused picture keeps none
 * of the earlier dots.
 */
export function updateMessageAnimation(
  motion: MessageAnimation,
  input: StageInput,
  layout: Layout,
  walls: TrackCrossings = [],
): void {
  const voting = isVoting(input);
  if (!input.playing || motion.generation !== input.generation)
    Object.assign(motion, createMessageAnimation(), {
      generation: input.generation,
      routine: voting ? 0 : 1,
    });
  if (motion.layout !== layout) rerouteDots(motion, layout);
  Object.assign(motion, { at: input.at, playing: input.playing, voting, walls });
  if (motion.lastFlights !== input.flights) startNewDots(motion, input, layout);
  if (input.isLive) dropLateDots(motion);
  dropStreamDotsOfDeadNodes(motion, input);
}

/** Removes the dots of a replication stream whose master or replica is dead, since that link is not drawn. */
function dropStreamDotsOfDeadNodes(motion: MessageAnimation, { nodes }: StageInput): void {
  const dead = new Set(nodes.flatMap(({ name, process }) => (process === 'dead' ? name : [])));
  for (const mover of motion.movers)
    if (mover.kind === 'stream' && (dead.has(mover.from) || dead.has(mover.to))) mover.gone = true;
  motion.movers = motion.movers.filter(({ gone }) => !gone);
}

function dropLateDots(motion: MessageAnimation): void {
  for (const mover of motion.movers) {
    const endedAt = isLostMessage(mover) ? mover.sentAt : mover.arrivesAt;
    if (messageGroupOf(mover.kind) === 'weight' && motion.at - endedAt > MAX_LIVE_DELAY_US) mover.gone = true;
  }
  motion.movers = motion.movers.filter(({ gone }) => !gone);
}

function startNewDots(motion: MessageAnimation, input: StageInput, layout: Layout): void {
  motion.lastFlights = input.flights;
  motion.previousKeys = motion.currentKeys;
  motion.currentKeys = new Set();
  const countByGroup = { heartbeat: 0, gossip: 0, weight: 0, data: 0 };
  for (const { kind } of motion.movers) countByGroup[messageGroupOf(kind)]++;
  const newDots: MessageDot[] = [];
  for (const record of readFlights(input)) {
    motion.currentKeys.add(record.key);
    const group = messageGroupOf(record.kind);
    if (
      motion.previousKeys.has(record.key) ||
      countByGroup[group] >= maxMessagesDrawn(group, input.nodes.length)
    )
      continue;
    const mover = shouldAnimate(record, input, motion) ? createDot(record, input, layout, motion) : null;
    if (!mover) continue;
    countByGroup[group]++;
    newDots.push(mover);
    motion.movers.push(mover);
  }
  mergeBroadcasts(newDots, layout);
  if (!input.playing || input.settings.reducedMotion)
    for (const mover of newDots) placeStillDot(mover, motion);
}

/** Places a dot for a picture without motion: as far as the message has come, and always on the track. */
function placeStillDot(mover: MessageDot, motion: MessageAnimation): void {
  const limit = Math.min(isLostMessage(mover) ? 1 : 0.8, maxProgressOf(mover, motion));
  mover.progress = mover.lead ? Math.min(limit, mover.trackExit) : limit;
}

/** Moves the dots onto the paths of a new layout. */
function rerouteDots(motion: MessageAnimation, layout: Layout): void {
  motion.layout = layout;
  for (const mover of motion.movers) {
    mover.path = messagePath(mover.from, mover.to, mover.kind, layout) ?? mover.path;
    mover.trackExit = trackExitOf(mover.to, mover.path, layout);
    mover.stopsAt = lossPointOf(mover.from, mover.to, mover.path, layout, motion.walls);
  }
}

// ── Moving on ──────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Advances all dots by `elapsed` wall ms. Returns whether any dot is left to animate, which is never the case
 * while paused.
 */
export function advanceMessageAnimation(
  motion: MessageAnimation,
  elapsed: number,
  reducedMotion: boolean,
): boolean {
  if (!motion.playing) return false;
  const target = motion.voting ? 0 : 1;
  const step = reducedMotion ? 1 : elapsed / ROUTINE_FADE_MS;
  motion.routine += Math.max(-step, Math.min(step, target - motion.routine));
  for (const mover of motion.movers) {
    if (mover.after && !mover.after.gone) continue;
    mover.shownMs += elapsed;
    if (reducedMotion) {
      mover.gone = mover.shownMs > MIN_STILL_MS && (isLostMessage(mover) || mover.arrivesAt <= motion.at);
      continue;
    }
    const limit = progressBehindLead(mover, maxProgressOf(mover, motion));
    mover.progress = Math.max(mover.progress, Math.min(limit, mover.progress + elapsed / mover.travelMs));
    if (isLostMessage(mover) && mover.progress >= mover.stopsAt) mover.fading += elapsed;
    mover.gone =
      mover.progress >= 1 ||
      mover.fading > LOST_FADE_MS ||
      (isRoutineMessage(mover.kind) && motion.routine === 0);
  }
  if (motion.movers.some(({ gone }) => gone)) motion.movers = motion.movers.filter(({ gone }) => !gone);
  return motion.movers.length > 0;
}
