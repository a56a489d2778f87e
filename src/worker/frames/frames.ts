// Builds the frames that the worker sends to the page: what has changed since the last frame, the messages in
// flight, and the featured request. It also throttles the expensive pieces, such as the survey.
// Boundary: only reads the player. The clock decides when a frame is due.
import { requestsIn } from '../../engine/index.ts';
import type { Config } from '../../engine/config.ts';
import type { Note } from '../../engine/record.ts';
import type { DataSubscription, Survey, Totals } from '../../engine/survey/view.ts';
import { followedKeys, lastUsedKey } from '../../runs/urls/followedKeys.ts';
import {
  actionNamingPress,
  redoneOf,
  nextAt,
  notesSoFar,
  print,
  printRedoStack,
} from '../../runs/timeline/index.ts';
import type { Branches, BranchingState, Player } from '../../runs/timeline/index.ts';
import { diffSurvey, createSentSurvey } from './surveyDiff.ts';
import type { SentSurvey } from './surveyDiff.ts';
import { METRIC_STRIDE } from '../protocol.ts';
import type { BranchList, Frame } from '../protocol.ts';
import type { TrackedRequest } from '../messages/requestTracker.ts';
import type { ServedRun } from '../servedRun.ts';
import { isTurningPointComing, situationOf } from '../director/situation.ts';
import { beginsDeployment, shouldShowNote, notesOfCurrentDeployment } from './noteFilter.ts';
import { packRequests } from './packedRequests.ts';
import { createStrip, markConditions, markNote, recordOutages, stripForFrame } from './strip.ts';
import type { StripLog } from './strip.ts';
import { ageTraffic, createTraffic, onTrafficNote, trafficForFrame } from '../messages/traffic.ts';
import type { Traffic } from '../messages/traffic.ts';
import { setOptionalData, createOptionalData, readOptionalData } from './optionalData.ts';
import type { OptionalData } from './optionalData.ts';
import { keyViewOf } from '../key/keyView.ts';
import type { MissingWritesCache } from '../key/missingWrites.ts';
import { nextExpiry } from '../key/nextExpiry.ts';
import type { Expiry } from '../key/nextExpiry.ts';
import type { OwnWrites } from '../key/keyRecord.ts';

/**
 * The state that a run keeps between frames: what the page has, what is pending, and the throttling timers.
 */
export interface FramingState {
  readonly traffic: Traffic;
  /** The instant of the last frame if the run was paused then, or else null. */
  pausedAt: number | null;
  /** The timeline strip of the current branch. */
  strip: StripLog;
  survey: Survey | null;
  /** The wall ms since the cached survey was made. */
  surveyAge: number;
  /** The wall ms since a frame last carried the timeline strip. */
  stripAge: number;
  /** The wall ms since a frame last carried `data`. */
  dataAge: number;
  /** The totals that were last sent with the data. Their `writesAtRisk` is the sum over that data. */
  dataTotals: Totals | null;
  /** Whether a note has arrived since the survey was made, so that it may be out of date. */
  isSurveyStale: boolean;
  /** Whether the next frame replaces everything that the page has. */
  reset: boolean;
  pendingNotes: Note[];
  /** Counts of the notes shown so far, by topic: see noteFilter.ts. */
  readonly shown: Map<string, number>;
  /** What has already been sent to the page. */
  sent: SentSurvey;
  sentNames: number;
  sentConfig: Config | null;
  sentBranches: BranchList | null;
  tree: Branches | null;
  /** The followed key, or a text that names several. */
  key: string | null;
  readonly optionalData: OptionalData;
  /** The user's last command, as of the last frame. */
  own: TrackedRequest | null;
  ownWrites: OwnWrites;
  lostWrites: MissingWritesCache;
  /** The user's key that expires next, as of the last frame. */
  expiry: Expiry | null;
}

/**
 * Clusters with more nodes than this are surveyed less often as they grow, since a survey looks at every pair
 * of nodes.
 */
const MAX_UNTHROTTLED_NODES = 100;
const SURVEY_EVERY_MS_PER_NODE = 1;
/** This many segments of the slot ring cost as much to survey as one node. */
const SEGMENTS_PER_NODE = 30;
/** After a note, the interval between surveys is divided by this. */
const STALE_SURVEY_SPEEDUP = 2;
const STRIP_EVERY_MS = 250;
const DATA_EVERY_MS = 200;
const MAX_NOTES_AFTER_RESET = 2000;

export function createFramingState(names: Traffic['names']): FramingState {
  return {
    traffic: createTraffic(names),
    pausedAt: null,
    strip: createStrip(),
    survey: null,
    surveyAge: 0,
    stripAge: 0,
    dataAge: Infinity,
    dataTotals: null,
    isSurveyStale: true,
    reset: true,
    pendingNotes: [],
    shown: new Map(),
    sent: createSentSurvey(),
    sentNames: 0,
    sentConfig: null,
    sentBranches: null,
    tree: null,
    key: null,
    optionalData: createOptionalData(),
    own: null,
    ownWrites: new Map(),
    lostWrites: new Map(),
    expiry: null,
  };
}

export function wantData(framing: FramingState, wanted: DataSubscription | null): void {
  setOptionalData(framing.optionalData, wanted);
  framing.dataAge = Infinity;
}

export function followKey(framing: FramingState, key: string | null): void {
  framing.key = key;
  invalidateKeyPlacement(framing);
}

/**
 * Makes the next frame include the data if a view shows keys on servers, so that a user's change appears at
 * once.
 */
function invalidateKeyPlacement(framing: FramingState): void {
  const { placement, storage } = framing.optionalData.wanted;
  if (placement || storage) framing.dataAge = Infinity;
}

/**
 * Updates the strip and the traffic with a note, and queues it for the next frame. Returns whether the page
 * shows the note.
 */
export function addNoteToFrame(framing: FramingState, note: Note): boolean {
  framing.isSurveyStale = true;
  framing.reset ||= beginsDeployment(note);
  if (note.type === 'clientsReconfigured' || note.type === 'conversionStep') invalidateSurvey(framing);
  markNote(framing.strip, note);
  onTrafficNote(framing.traffic, note);
  if (note.type === 'reply' || note.type === 'answered') invalidateKeyPlacement(framing);
  const isInStory = shouldShowNote(note, framing.shown);
  if (isInStory) framing.pendingNotes.push(note);
  return isInStory;
}

/**
 * Makes the next frame replace everything that the page has. Call it when the run jumps to another instant.
 */
export function resetFraming(framing: FramingState): void {
  framing.reset = true;
  framing.isSurveyStale = true;
  framing.pendingNotes = [];
  framing.lostWrites.clear();
  framing.traffic.jumping = true;
}

/** Returns the cached survey, or makes a new one if one is due. */
function throttledSurvey(framing: FramingState, player: Player): Survey {
  if (!framing.survey || isSurveyDue(framing)) {
    framing.survey = player.simulation.survey();
    framing.surveyAge = 0;
    framing.isSurveyStale = false;
    updateStrip(framing, player);
  }
  return framing.survey;
}

/** Forces a new survey for the next frame, for example after the user has acted or paused. */
export function invalidateSurvey(framing: FramingState): void {
  framing.isSurveyStale = true;
  framing.surveyAge = Infinity;
}

/**
 * Returns the last frame's survey if no note has arrived since. Otherwise, it makes a new one if one is due.
 */
export const lastSurvey = (framing: FramingState, player: Player): Survey =>
  framing.survey && !framing.isSurveyStale ? framing.survey : throttledSurvey(framing, player);

/** Records outages and server conditions on the timeline strip, up to the current instant. */
export function updateStrip({ strip }: FramingState, { simulation }: Player): void {
  recordOutages(strip, simulation.service(), simulation.now);
  simulation.read((seen) => markConditions(strip, seen));
}

function isSurveyDue({ survey, isSurveyStale, reset, surveyAge }: FramingState): boolean {
  const nodes = survey ? Math.max(survey.nodes.length, survey.ring.length / SEGMENTS_PER_NODE) : 0;
  if (nodes <= MAX_UNTHROTTLED_NODES || reset) return true;
  const every = nodes * SURVEY_EVERY_MS_PER_NODE;
  return surveyAge >= (isSurveyStale ? every / STALE_SURVEY_SPEEDUP : every);
}

/** Advances the timers that throttle surveys, data and message samples by `elapsedMs` of wall time. */
export function ageFraming(framing: FramingState, elapsedMs: number): void {
  framing.surveyAge += elapsedMs;
  framing.stripAge += elapsedMs;
  framing.dataAge += elapsedMs;
  framing.optionalData.elapsedMs += elapsedMs;
  ageTraffic(framing.traffic, elapsedMs);
}

type PlaybackFields = Pick<Frame, 'playing' | 'speed' | 'director' | 'behind' | 'holding' | 'isLive'>;

interface FrameSource {
  readonly framing: FramingState;
  readonly player: Player;
  readonly branching: BranchingState;
  readonly served?: ServedRun | null;
}

/** Whether the run is seeking to another instant, playing, or paused. */
export type Movement = 'jumping' | 'flowing' | 'paused';

/** Builds the next frame of a run, and records in `framing` what it has sent. */
export function buildFrame(
  { framing, player, branching, served }: FrameSource,
  tempo: PlaybackFields,
  movement: Movement,
): Frame {
  const { traffic } = framing;
  const { now, config, processes } = player.simulation;
  const isPaused = movement === 'paused';
  const hasArrived = traffic.jumping && movement !== 'jumping';
  if (hasArrived) [framing.reset, traffic.jumping] = [true, false];
  if (isPaused && framing.pausedAt !== now) invalidateSurvey(framing);
  if (isPaused) framing.stripAge = Infinity;
  framing.pausedAt = isPaused ? now : null;
  const { reset } = framing;
  const survey = throttledSurvey(framing, player);
  const { clients } = survey;
  if (reset) Object.assign(framing, { sent: createSentSurvey(), sentNames: 0 });
  const notes = reset ? shownNotesSoFar(framing, player) : framing.pendingNotes;
  framing.pendingNotes = [];
  framing.reset = false;
  const changes = diffSurvey(framing.sent, survey, isPaused);
  if (isPaused || changes.nodes.length > 0 || changes.ring) framing.dataAge = Infinity;
  if (reset || movement !== 'flowing') framing.optionalData.elapsedMs = Infinity;
  if (framing.own !== traffic.requests.own) invalidateKeyPlacement(framing);
  framing.own = traffic.requests.own;
  framing.expiry = nextExpiry(framing.ownWrites, player.simulation);
  return {
    ...tempo,
    at: now,
    reset,
    notes,
    clients,
    ...(framing.expiry && { expiry: framing.expiry }),
    end: player.end,
    hash: nextAt(player) > now ? player.simulation.hash() : null,
    coming: isTurningPointComing(situationOf(survey, config.deployment)),
    processes: changedNames(framing, processes),
    ...changedConfig(framing, config),
    ...changes,
    ...totalsAndData(framing, player, survey),
    metrics: metricsOf(survey, processes.length),
    requests: packRequests(player.simulation.read(({ run }) => requestsIn(run))),
    ...trafficForFrame(traffic, player.simulation, { survey, exact: isPaused || hasArrived }),
    ...followedKeyFields(framing, player, survey),
    strip: changedStrip(framing, served?.acted ?? player.actions),
    ...changedBranches(framing, served ? null : player, branching),
  };
}

function followedKeyFields(
  { key: text, ownWrites, lostWrites }: FramingState,
  { simulation, actions }: Player,
  survey: Survey,
): Pick<Frame, 'keyView'> {
  if (text === null) return {};
  const keys = followedKeys(text, actions);
  const key = lastUsedKey(keys, actions, simulation.now) ?? text;
  const view = keyViewOf(key, simulation, survey, ownWrites, lostWrites);
  return { keyView: key === text ? view : { ...view, among: { text, keys } } };
}

/**
 * Returns the notes that the page shows up to now (the latest 2,000), read again from the log. It also
 * rebuilds `framing.shown`.
 */
export function shownNotesSoFar(framing: FramingState, { log }: Player): readonly Note[] {
  framing.shown.clear();
  return notesOfCurrentDeployment(notesSoFar(log))
    .filter((note) => shouldShowNote(note, framing.shown))
    .slice(-MAX_NOTES_AFTER_RESET);
}

function changedNames(framing: FramingState, names: readonly string[]): readonly string[] | null {
  if (names.length === framing.sentNames) return null;
  framing.sentNames = names.length;
  return names;
}

function changedConfig(framing: FramingState, config: Config): Pick<Frame, 'config'> {
  if (!(config.lab || config.atStart || framing.sentConfig) || config === framing.sentConfig) return {};
  framing.sentConfig = config;
  return { config };
}

function metricsOf({ nodes }: Survey, processes: number): Float64Array {
  const metrics = new Float64Array(processes * METRIC_STRIDE).fill(NaN);
  for (const { index, offset, lag, behind, keys, memory, load } of nodes) {
    const at = index * METRIC_STRIDE;
    metrics[at] = offset;
    if (lag !== null) metrics[at + 1] = lag;
    metrics[at + 2] = keys;
    metrics[at + 3] = memory;
    if (behind !== null) metrics[at + 4] = behind;
    metrics.set([load.share, load.responseTime ?? NaN, load.answered, load.failed, load.waiting], at + 5);
  }
  return metrics;
}

const haveLossesChanged = (before: Totals, now: Totals): boolean =>
  before.writesLost !== now.writesLost ||
  before.writesRecovered !== now.writesRecovered ||
  before.keysLost !== now.keysLost ||
  before.writesAtRisk > 0 !== now.writesAtRisk > 0;

/**
 * Returns a frame's totals, and its data if that is due. The totals that the picture shows too (writes at risk,
 * evictions and misses) are updated only with the data, so that both agree.
 */
function totalsAndData(
  framing: FramingState,
  { simulation, actions }: Player,
  { nodes, totals }: Survey,
): Pick<Frame, 'data' | 'totals'> {
  const { dataTotals, dataAge, optionalData, key } = framing;
  if (dataTotals && dataAge < DATA_EVERY_MS && !haveLossesChanged(dataTotals, totals)) {
    const { writesAtRisk, keysEvicted, missRatio } = dataTotals;
    return { totals: { ...totals, writesAtRisk, keysEvicted, missRatio } };
  }
  const data = {
    ...simulation.data(nodes),
    ...readOptionalData(optionalData, simulation, nodes, followedKeys(key, actions)),
  };
  framing.dataAge = 0;
  framing.dataTotals = { ...totals, writesAtRisk: data.atRisk.reduce((sum, { writes }) => sum + writes, 0) };
  return { data, totals: framing.dataTotals };
}

function changedStrip(framing: FramingState, actions: Player['actions']): Frame['strip'] {
  const { strip, stripAge } = framing;
  if (!strip.changed && !(strip.grown && stripAge >= STRIP_EVERY_MS)) return null;
  framing.stripAge = 0;
  return stripForFrame(strip, actions);
}

/**
 * Returns the branch list if it has changed, or just `undo` if only that has. Each applied action changes
 * what Undo would take back. Without a player, nothing can be undone.
 */
function changedBranches(
  framing: FramingState,
  player: Player | null,
  { branches, left, pressStarts, pressResumes, savedEnds }: BranchingState,
): Pick<Frame, 'branches' | 'undo'> {
  const before = framing.sentBranches;
  const undo = player && actionNamingPress(player.actions, player.applied - 1, pressStarts, pressResumes);
  if (before && framing.tree === branches) {
    if (before.undo === undo) return { branches: null };
    framing.sentBranches = { ...before, undo };
    return { branches: null, undo };
  }
  framing.tree = branches;
  framing.sentBranches = {
    current: branches.current,
    given: branches.given,
    all: print(branches, pressStarts, pressResumes),
    redoStack: printRedoStack(branches),
    undo,
    redo: redoneOf(branches, pressStarts, pressResumes),
    ends: Object.fromEntries([...savedEnds, ...[...left].map(([id, { end }]) => [id, end] as const)]),
  };
  return { branches: framing.sentBranches };
}
