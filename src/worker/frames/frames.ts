// Builds frames: what changed since the last one, what is on the wire, what stands in the middle of the stage.
// Boundary: reads the player and changes nothing in it; the clock decides when a frame is due.
import { requestsIn } from '../../engine';
import type { Config } from '../../engine/config';
import type { Note } from '../../engine/record';
import type { DataWanted, Survey, Totals } from '../../engine/survey/view';
import { followedKeys, lastUsedKey } from '../../runs/share/followedKeys';
import { redoneOf, nextAt, notesSoFar, print } from '../../runs/timeline';
import type { Branches, Branching, Player } from '../../runs/timeline';
import { changesIn, nothingSent } from './changes';
import type { Sent } from './changes';
import { METRIC_STRIDE } from '../protocol';
import type { BranchList, Frame } from '../protocol';
import type { Request } from '../messages/requests';
import type { Served } from '../served';
import { isTurnComing, situationOf } from '../director/situation';
import { beginsDeployment, isShown, ofPresentDeployment } from './story';
import { packRequests } from './requests';
import { createStrip, markConditions, markNote, paint, printStrip } from './strip';
import type { StripLog } from './strip';
import { ageTraffic, createTraffic, onNote, printTraffic } from '../messages/traffic';
import type { Traffic } from '../messages/traffic';
import { ask, nothingAsked, readAsked } from './wanted';
import type { Asked } from './wanted';
import { keyViewOf } from '../key/keyView';
import type { LostWrites } from '../key/lostWrite';
import type { OwnWrites } from '../key/record';

export interface Framing {
  readonly traffic: Traffic;
  /** The instant of the last frame, if the run stood still at it. */
  pausedAt: number | null;
  /** The strip of the branch that is shown. */
  strip: StripLog;
  survey: Survey | null;
  /** Wall ms since the survey was made, and since the strip and the data were sent. */
  surveyAge: number;
  stripAge: number;
  dataAge: number;
  /** The totals that went with the data, with the sum of its writes at risk. */
  piled: Totals | null;
  /** A note came that may have changed the survey. */
  stale: boolean;
  /** The next frame replaces everything that the page has. */
  reset: boolean;
  fresh: Note[];
  /** See story.ts. */
  readonly shown: Map<string, number>;
  /** What the page has. */
  sent: Sent;
  sentNames: number;
  sentConfig: Config | null;
  sentBranches: BranchList | null;
  tree: Branches | null;
  /** The followed key, or a text that names several. */
  key: string | null;
  readonly asked: Asked;
  /** A person's last command, as it stood in the last frame. */
  own: Request | null;
  ownWrites: OwnWrites;
  lostWrites: LostWrites;
}

/** A survey looks at every pair of nodes, so clusters above this size are surveyed less often, the larger the less. */
const SMALL_CLUSTER = 100;
const SURVEY_EVERY_MS_PER_NODE = 1;
/** So many pieces of the ring count as much as a node. */
const PIECES_PER_NODE = 30;
/** After a note, a survey is due after this fraction of the usual time. */
const SOONER = 2;
const STRIP_EVERY_MS = 250;
const DATA_EVERY_MS = 200;
const NOTES_AFTER_RESET = 2000;

export function createFraming(names: Traffic['names']): Framing {
  return {
    traffic: createTraffic(names),
    pausedAt: null,
    strip: createStrip(),
    survey: null,
    surveyAge: 0,
    stripAge: 0,
    dataAge: Infinity,
    piled: null,
    stale: true,
    reset: true,
    fresh: [],
    shown: new Map(),
    sent: nothingSent(),
    sentNames: 0,
    sentConfig: null,
    sentBranches: null,
    tree: null,
    key: null,
    asked: nothingAsked(),
    own: null,
    ownWrites: new Map(),
    lostWrites: new Map(),
  };
}

export function wantData(framing: Framing, wanted: DataWanted | null): void {
  ask(framing.asked, wanted);
  framing.dataAge = Infinity;
}

export function followKey(framing: Framing, key: string | null): void {
  framing.key = key;
  placeKeysSoon(framing);
}

/** What a person does to a key shows on its server in the next frame. */
function placeKeysSoon(framing: Framing): void {
  const { placement, storage } = framing.asked.wanted;
  if (placement || storage) framing.dataAge = Infinity;
}

/** True when the page shows the note. */
export function hearNote(framing: Framing, note: Note): boolean {
  framing.stale = true;
  framing.reset ||= beginsDeployment(note);
  if (note.type === 'clientsReconfigured' || note.type === 'conversionStep') surveySoon(framing);
  markNote(framing.strip, note);
  onNote(framing.traffic, note);
  if (note.type === 'reply' || note.type === 'answered') placeKeysSoon(framing);
  const told = isShown(note, framing.shown);
  if (told) framing.fresh.push(note);
  return told;
}

/** Another instant of the run is shown, so nothing of before holds. */
export function startOver(framing: Framing): void {
  framing.reset = true;
  framing.stale = true;
  framing.fresh = [];
  framing.lostWrites.clear();
  framing.traffic.jumping = true;
}

/** The latest survey, or a new one if that is too old for the picture. */
function surveyed(framing: Framing, player: Player): Survey {
  if (!framing.survey || isSurveyDue(framing)) {
    framing.survey = player.simulation.survey();
    framing.surveyAge = 0;
    framing.stale = false;
    paintStrip(framing, player);
  }
  return framing.survey;
}

/** Makes a survey due, because a person has acted or paused. */
export function surveySoon(framing: Framing): void {
  framing.stale = true;
  framing.surveyAge = Infinity;
}

/** The survey of the last frame, if nothing has happened since. */
export const lastSurvey = (framing: Framing, player: Player): Survey =>
  framing.survey && !framing.stale ? framing.survey : surveyed(framing, player);

/** Paints the strip up to the present instant. */
export function paintStrip({ strip }: Framing, { simulation }: Player): void {
  paint(strip, simulation.service(), simulation.now);
  simulation.read((seen) => markConditions(strip, seen));
}

function isSurveyDue({ survey, stale, reset, surveyAge }: Framing): boolean {
  const nodes = survey ? Math.max(survey.nodes.length, survey.ring.length / PIECES_PER_NODE) : 0;
  if (nodes <= SMALL_CLUSTER || reset) return true;
  const every = nodes * SURVEY_EVERY_MS_PER_NODE;
  return surveyAge >= (stale ? every / SOONER : every);
}

/** Wall time passes. */
export function ageFraming(framing: Framing, elapsedMs: number): void {
  framing.surveyAge += elapsedMs;
  framing.stripAge += elapsedMs;
  framing.dataAge += elapsedMs;
  framing.asked.elapsedMs += elapsedMs;
  ageTraffic(framing.traffic, elapsedMs);
}

type Tempo = Pick<Frame, 'playing' | 'speed' | 'director' | 'behind' | 'holding' | 'isLive'>;

interface Framed {
  readonly framing: Framing;
  readonly player: Player;
  readonly branching: Branching;
  readonly served?: Served | null;
}

/** Whether the run is on its way to another instant, lets time pass, or stands still. */
export type Movement = 'jumping' | 'flowing' | 'paused';

export function frame(
  { framing, player, branching, served }: Framed,
  tempo: Tempo,
  movement: Movement,
): Frame {
  const { traffic } = framing;
  const { now, config, processes } = player.simulation;
  const isPaused = movement === 'paused';
  const hasArrived = traffic.jumping && movement !== 'jumping';
  if (hasArrived) [framing.reset, traffic.jumping] = [true, false];
  if (isPaused && framing.pausedAt !== now) surveySoon(framing);
  if (isPaused) framing.stripAge = Infinity;
  framing.pausedAt = isPaused ? now : null;
  const { reset } = framing;
  const survey = surveyed(framing, player);
  const { clients } = survey;
  if (reset) Object.assign(framing, { sent: nothingSent(), sentNames: 0 });
  const notes = reset ? storySoFar(framing, player) : framing.fresh;
  framing.fresh = [];
  framing.reset = false;
  const changes = changesIn(framing.sent, survey, isPaused);
  if (isPaused || changes.nodes.length > 0 || changes.ring) framing.dataAge = Infinity;
  if (reset || movement !== 'flowing') framing.asked.elapsedMs = Infinity;
  if (framing.own !== traffic.requests.own) placeKeysSoon(framing);
  framing.own = traffic.requests.own;
  return {
    ...tempo,
    at: now,
    reset,
    notes,
    clients,
    end: player.end,
    hash: nextAt(player) > now ? player.simulation.hash() : null,
    coming: isTurnComing(situationOf(survey, config.deployment)),
    processes: changedNames(framing, processes),
    ...changedConfig(framing, config),
    ...changes,
    ...countsOf(framing, player, survey),
    metrics: metricsOf(survey, processes.length),
    requests: packRequests(player.simulation.read(({ run }) => requestsIn(run))),
    ...printTraffic(traffic, player.simulation, { survey, exact: isPaused || hasArrived }),
    ...followedIn(framing, player, survey),
    strip: changedStrip(framing, served?.acted ?? player.actions),
    ...changedBranches(framing, served ? null : player, branching),
  };
}

function followedIn(
  { key: text, ownWrites, lostWrites }: Framing,
  { simulation, actions }: Player,
  survey: Survey,
): Pick<Frame, 'keyView'> {
  if (text === null) return {};
  const keys = followedKeys(text, actions);
  const key = lastUsedKey(keys, actions, simulation.now) ?? text;
  const view = keyViewOf(key, simulation, survey, ownWrites, lostWrites);
  return { keyView: key === text ? view : { ...view, among: { text, keys } } };
}

/** The story so far, told again from the log. */
export function storySoFar(framing: Framing, { log }: Player): readonly Note[] {
  framing.shown.clear();
  return ofPresentDeployment(notesSoFar(log))
    .filter((note) => isShown(note, framing.shown))
    .slice(-NOTES_AFTER_RESET);
}

function changedNames(framing: Framing, names: readonly string[]): readonly string[] | null {
  if (names.length === framing.sentNames) return null;
  framing.sentNames = names.length;
  return names;
}

function changedConfig(framing: Framing, config: Config): Pick<Frame, 'config'> {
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

const hasTurned = (before: Totals, now: Totals): boolean =>
  before.writesLost !== now.writesLost ||
  before.writesRecovered !== now.writesRecovered ||
  before.keysLost !== now.keysLost ||
  before.writesAtRisk > 0 !== now.writesAtRisk > 0;

/** The data is not sent with each frame. The count of writes at risk waits for it, so that it agrees with the piles. */
function countsOf(
  framing: Framing,
  { simulation, actions }: Player,
  { nodes, totals }: Survey,
): Pick<Frame, 'data' | 'totals'> {
  const { piled, dataAge, asked, key } = framing;
  if (piled && dataAge < DATA_EVERY_MS && !hasTurned(piled, totals))
    return { totals: { ...totals, writesAtRisk: piled.writesAtRisk } };
  const data = {
    ...simulation.data(nodes),
    ...readAsked(asked, simulation, nodes, followedKeys(key, actions)),
  };
  framing.dataAge = 0;
  framing.piled = { ...totals, writesAtRisk: data.atRisk.reduce((sum, { writes }) => sum + writes, 0) };
  return { data, totals: framing.piled };
}

function changedStrip(framing: Framing, actions: Player['actions']): Frame['strip'] {
  const { strip, stripAge } = framing;
  if (!strip.changed && !(strip.grown && stripAge >= STRIP_EVERY_MS)) return null;
  framing.stripAge = 0;
  return printStrip(strip, actions);
}

/** The branches, if they changed. Each action that is carried out changes what Undo would take back; without a player, nothing can be undone. */
function changedBranches(
  framing: Framing,
  player: Player | null,
  { branches }: Branching,
): Pick<Frame, 'branches' | 'undo'> {
  const before = framing.sentBranches;
  const undo = player?.actions[player.applied - 1] ?? null;
  if (before && framing.tree === branches) {
    if (before.undo === undo) return { branches: null };
    framing.sentBranches = { ...before, undo };
    return { branches: null, undo };
  }
  framing.tree = branches;
  framing.sentBranches = {
    current: branches.current,
    given: branches.given,
    all: print(branches),
    undo,
    redo: redoneOf(branches),
  };
  return { branches: framing.sentBranches };
}
