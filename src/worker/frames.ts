// Builds frames: what changed since the last one, what is on the wire, what stands in the middle of the stage.
// Boundary: reads the player and changes nothing in it; the clock decides when a frame is due.
import type { Flight, Note } from '../engine/record';
import type { Survey } from '../engine/survey/view';
import { currentOf, notesSoFar, print } from '../runs/timeline';
import type { Branches, Branching, Player } from '../runs/timeline';
import { changesIn, nothingSent } from './changes';
import type { Sent } from './changes';
import {
  ageExchanges,
  createExchanges,
  followFlight,
  followNote,
  forgetExchanges,
  showLatest,
  reportExchanges,
} from './exchanges';
import type { Exchanges } from './exchanges';
import {
  createFlights,
  forgetArrived,
  forgetFlights,
  isPassing,
  printFlights,
  refill,
  takeFlight,
} from './flights';
import type { Flights } from './flights';
import { METRIC_STRIDE } from './protocol';
import type { BranchList, Frame } from './protocol';
import { isTurnComing, situationOf } from './situation';
import { isShown } from './story';
import { createStrip, markNote, paint, printStrip } from './strip';
import type { StripLog } from './strip';
import { learnPlaces } from './watching';

export interface Framing {
  readonly flights: Flights;
  readonly exchanges: Exchanges;
  /** The strip of the branch that is shown. */
  strip: StripLog;
  survey: Survey | null;
  /** Wall ms since the survey was made, and since the strip was sent. */
  surveyAge: number;
  stripAge: number;
  /** A note came that may have changed the survey. */
  stale: boolean;
  /** The next frame replaces everything that the page has. */
  reset: boolean;
  fresh: Note[];
  /** See story.ts. */
  readonly shown: Map<string, number>;
  names: readonly string[];
  /** What the page has. */
  sent: Sent;
  sentNames: number;
  sentBranches: BranchList | null;
  tree: Branches | null;
}

/** A survey looks at every pair of nodes, so clusters above this size are surveyed less often, the larger the less. */
const SMALL_CLUSTER = 100;
const SURVEY_EVERY_MS_PER_NODE = 1;
/** After a note, a survey is due after this fraction of the usual time. */
const SOONER = 2;
const STRIP_EVERY_MS = 250;
const NOTES_AFTER_RESET = 2000;

export function createFraming(nodes: number): Framing {
  const flights = createFlights(nodes);
  return {
    flights,
    exchanges: createExchanges(flights.places),
    strip: createStrip(),
    survey: null,
    surveyAge: 0,
    stripAge: 0,
    stale: true,
    reset: true,
    fresh: [],
    shown: new Map(),
    names: [],
    sent: nothingSent(),
    sentNames: 0,
    sentBranches: null,
    tree: null,
  };
}

/** True when the page shows the note. */
export function hearNote(framing: Framing, note: Note): boolean {
  framing.stale = true;
  markNote(framing.strip, note);
  followNote(framing.exchanges, note, (name) => framing.names.indexOf(name));
  const told = isShown(note, framing.shown);
  if (told) framing.fresh.push(note);
  return told;
}

export function hearFlight(framing: Framing, flight: Flight): void {
  const { flights, exchanges, names } = framing;
  if (isPassing(flights, flight)) return;
  followFlight(exchanges, flight, (index) => names[index] ?? '');
  takeFlight(flights, flight);
}

/** Another instant of the run is shown, so nothing of before holds. */
export function startOver(framing: Framing): void {
  framing.reset = true;
  framing.stale = true;
  framing.fresh = [];
  forgetFlights(framing.flights);
  forgetExchanges(framing.exchanges);
}

/** The run has come to the instant that was asked for. Messages under way there are shown, events on the way to it are not. */
export function arrive(framing: Framing, now: number): void {
  framing.reset = true;
  forgetArrived(framing.flights, now);
  framing.flights.thinning = true;
  showLatest(framing.exchanges, now);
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

/** Makes a survey due, because a person did something and wants to see it at once. */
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
}

function isSurveyDue({ flights: { places }, stale, reset, surveyAge }: Framing): boolean {
  const nodes = places.servers.size;
  if (nodes <= SMALL_CLUSTER || reset) return true;
  const every = nodes * SURVEY_EVERY_MS_PER_NODE;
  return surveyAge >= (stale ? every / SOONER : every);
}

/** Reads the process names again: a client exists from its first mention. */
export function readNames(framing: Framing, { simulation }: Player): void {
  framing.names = simulation.processes;
  learnPlaces(framing.flights.places, framing.names);
}

/** Wall time passes. */
export function ageFraming(framing: Framing, elapsedMs: number): void {
  framing.surveyAge += elapsedMs;
  framing.stripAge += elapsedMs;
  refill(framing.flights, elapsedMs);
  ageExchanges(framing.exchanges, elapsedMs);
}

type Tempo = Pick<Frame, 'playing' | 'speed' | 'director' | 'behind' | 'holding'>;

interface Framed {
  readonly framing: Framing;
  readonly player: Player;
  readonly branching: Branching;
}

export function frame({ framing, player, branching }: Framed, tempo: Tempo): Frame {
  const { reset, exchanges, flights } = framing;
  const { now, config } = player.simulation;
  const survey = surveyed(framing, player);
  const { clients, totals } = survey;
  if (reset) Object.assign(framing, { sent: nothingSent(), sentNames: 0, sentBranches: null });
  const notes = reset ? storySoFar(framing, player) : framing.fresh;
  framing.fresh = [];
  framing.reset = false;
  return {
    ...tempo,
    at: now,
    reset,
    notes,
    clients,
    totals,
    end: player.end,
    coming: isTurnComing(situationOf(survey, config.deployment)),
    processes: changedNames(framing, player),
    ...changesIn(framing.sent, survey),
    metrics: metricsOf(survey, framing.names.length),
    flights: printFlights(flights, now),
    exchanges: reportExchanges(
      exchanges,
      (index) => framing.names[index] ?? '',
      config.deployment === 'cluster',
    ),
    strip: changedStrip(framing, player),
    branches: changedBranches(framing, player, branching),
  };
}

/** The story so far, told again from the log. */
export function storySoFar(framing: Framing, { log }: Player): readonly Note[] {
  framing.shown.clear();
  return notesSoFar(log)
    .filter((note) => isShown(note, framing.shown))
    .slice(-NOTES_AFTER_RESET);
}

function changedNames(framing: Framing, player: Player): readonly string[] | null {
  readNames(framing, player);
  if (framing.names.length === framing.sentNames) return null;
  framing.sentNames = framing.names.length;
  return framing.names;
}

function metricsOf({ nodes }: Survey, processes: number): Float64Array {
  const metrics = new Float64Array(processes * METRIC_STRIDE).fill(NaN);
  for (const { index, offset, lag, behind, keys, memory } of nodes) {
    const at = index * METRIC_STRIDE;
    metrics[at] = offset;
    if (lag !== null) metrics[at + 1] = lag;
    metrics[at + 2] = keys;
    metrics[at + 3] = memory;
    if (behind !== null) metrics[at + 4] = behind;
  }
  return metrics;
}

function changedStrip(framing: Framing, player: Player): Frame['strip'] {
  const { strip, stripAge } = framing;
  if (!strip.changed && !(strip.grown && stripAge >= STRIP_EVERY_MS)) return null;
  framing.stripAge = 0;
  return printStrip(strip, player.actions);
}

/** The branches, if they changed. Each action that is carried out changes what Undo would take back. */
function changedBranches(
  framing: Framing,
  { actions, applied }: Player,
  { branches }: Branching,
): BranchList | null {
  const before = framing.sentBranches;
  const undo = actions[applied - 1] ?? null;
  const redo = branches.redo.at(-1)?.actions[currentOf(branches).actions.length] ?? null;
  const isSame = before?.undo === undo && before.redo === redo && framing.tree === branches;
  if (isSame) return null;
  framing.tree = branches;
  framing.sentBranches = {
    current: branches.current,
    given: branches.given,
    all: print(branches),
    undo,
    redo,
  };
  return framing.sentBranches;
}
