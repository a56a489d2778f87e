// One open run in the worker: its player, its branches, and the state for building its frames. It runs alone,
// or as one of two runs that are compared.
// Boundary: knows only virtual time. The clock decides how fast that passes.
import { configAtStart } from '../engine/config.ts';
import { optionalQueries, overLiveConnection, readCommand } from '../engine/index.ts';
import type { Answer, Question } from '../engine/index.ts';
import type { Refusal } from '../engine/actions/refusals.ts';
import type { Config } from '../engine/config.ts';
import type { Action, Note } from '../engine/record.ts';
import type { ClientTotals } from '../engine/survey/view.ts';
import { totalsOf } from '../runs/totals.ts';
import {
  actOn as actOnPlayer,
  createBranching,
  createPlayer,
  currentOf,
  isInPast,
  jumpBefore,
  notesSoFar,
  redoOn,
  restartOn,
  replaceTimelineOn,
  revive,
  rootOf,
  switchOn,
  timelineOf,
  undoOn,
} from '../runs/timeline/index.ts';
import type { BranchingState, CreateSimulation, OutlastTest, Player } from '../runs/timeline/index.ts';
import type { RunSoFar } from '../runs/timeline/timeline.ts';
import {
  createFramingState,
  addNoteToFrame,
  lastSurvey,
  resetFraming,
  invalidateSurvey,
} from './frames/frames.ts';
import type { FramingState } from './frames/frames.ts';
import type { ToWorker } from './protocol.ts';
import { scheduledActionFilter } from './time/scheduledActions.ts';
import { createServedRun, isServedNoteKept } from './servedRun.ts';
import type { ServedRun } from './servedRun.ts';
import { situationOf } from './director/situation.ts';
import type { Situation } from './director/situation.ts';
import { stripUpTo } from './frames/strip.ts';
import type { StripLog } from './frames/strip.ts';
import { onTrafficFlight, saveTraffic } from './messages/traffic.ts';
import { trackWritesInNote, trackWritesInMessage } from './key/ownWrites.ts';

export interface OpenRun {
  readonly player: Player;
  readonly framing: FramingState;
  readonly branching: BranchingState;
  readonly outlasts: OutlastTest;
  /** The timeline strips of the other branches, by branch id. */
  readonly strips: Map<number, StripLog>;
  /** The state of the stream if `hashslot serve` computes the run, or else null. */
  readonly served: ServedRun | null;
  /** When the latest message was sent. */
  sentAt: number;
}

export type OpenMessage = Extract<ToWorker, { type: 'open' }>;

/**
 * The callbacks for each note and each message of a run. `isInStory` says whether the page shows the note.
 */
export interface RunListener {
  note(side: OpenRun, note: Note, isInStory: boolean): void;
  flight(): void;
}

export function createOpenRun(
  { config, seed, timeline, branches: kept, isScheduled, servedUntil }: OpenMessage,
  create: CreateSimulation,
  listener: RunListener,
  firstSide?: OpenRun,
): OpenRun {
  const served = servedUntil === undefined ? null : createServedRun(timeline, servedUntil);
  const branches = kept ? revive(kept) : rootOf(served ? [] : timeline);
  const { actions } = served ?? currentOf(branches);
  const framing = createFramingState(() => side?.player.simulation.processes ?? []);
  const early: [Note, boolean][] = [];
  let side: OpenRun | null = null;
  const player = createPlayer(
    create,
    { config, seed, actions },
    {
      note(note) {
        const isInStory = addNoteToFrame(framing, note);
        if (side) trackWritesInNote(framing.ownWrites, note, side.player.simulation);
        if (side) listener.note(side, note, isInStory);
        else early.push([note, isInStory]);
      },
      flight(flight) {
        onTrafficFlight(framing.traffic, flight);
        if (side)
          trackWritesInMessage(
            framing.ownWrites,
            flight,
            framing.traffic.places.names,
            side.player.simulation,
          );
        if (side) side.sentAt = flight.sentAt;
        listener.flight();
      },
      keeps: served ? isServedNoteKept : undefined,
      save: () => saveFraming(framing),
    },
  );
  const outlasts = firstSide?.outlasts ?? scheduledActionFilter(branches, isScheduled);
  side = {
    player,
    framing,
    branching: createBranching(branches, kept),
    outlasts,
    strips: new Map(),
    served,
    sentAt: -1,
  };
  for (const [note, isInStory] of early) listener.note(side, note, isInStory);
  return side;
}

/**
 * Saves the tracked messages, requests and user's writes for a checkpoint. Returns a function that restores
 * them.
 */
function saveFraming(framing: FramingState): () => void {
  const restoreTraffic = saveTraffic(framing.traffic);
  const writes = new Map(framing.ownWrites);
  return () => {
    restoreTraffic();
    framing.ownWrites = new Map(writes);
  };
}

/**
 * Returns the action as it must be recorded. A command gets `reuse=no` if the server has closed the idle
 * connection that the command would use.
 */
export const actionToRecord = ({ player }: OpenRun, action: Action): Action =>
  action.type === 'command' ? player.simulation.read(({ run }) => overLiveConnection(run, action)) : action;

/**
 * Applies a user's action at the current instant, which may start a new branch. Returns the reason if it is
 * refused, or else null. With `continuesPress`, one undo takes it back together with the action before it.
 * So it does with `resumesPress`, although time has passed since.
 */
export function applyUserAction(
  side: OpenRun,
  action: Action,
  continuesPress = false,
  resumesPress = false,
): Refusal {
  const { player, framing, branching, outlasts, strips } = side;
  const sent = actionToRecord(side, action);
  const { strip } = framing;
  const { current } = branching.branches;
  if (isInPast(player)) framing.strip = stripUpTo(strip, player.simulation.now, player.log.now);
  const refusal = actOnPlayer(player, branching, sent, outlasts);
  if (refusal) {
    framing.strip = strip;
    return refusal;
  }
  if (!continuesPress) (resumesPress ? branching.pressResumes : branching.pressStarts).add(sent);
  framing.strip.changed = true;
  if (branching.branches.current !== current) strips.set(current, strip);
  invalidateSurvey(framing);
  return null;
}

export type BranchMessage = Extract<
  ToWorker,
  { type: 'restart' | 'replaceTimeline' | 'undo' | 'redo' | 'switchTo' }
>;

/**
 * Switches the run to the branch that the message asks for. Returns the instant to seek to, or null if there
 * is no such branch.
 */
export function switchBranch(side: OpenRun, message: BranchMessage): number | null {
  const { player, framing, branching, strips } = side;
  const from = branching.branches.current;
  const at = switchPlayerBranch(side, message);
  if (at === null) return null;
  const { current, all } = branching.branches;
  const known = current === from || message.type === 'replaceTimeline' ? undefined : strips.get(current);
  if (current !== from) strips.set(from, framing.strip);
  for (const id of strips.keys())
    if (id === current || !all.some((branch) => branch.id === id)) strips.delete(id);
  framing.strip = known ?? stripUpTo(framing.strip, player.simulation.now, player.log.now);
  framing.strip.changed = true;
  resetFraming(framing);
  return at;
}

function switchPlayerBranch({ player, branching, outlasts }: OpenRun, message: BranchMessage): number | null {
  switch (message.type) {
    case 'restart':
      return restartOn(player, branching, message.at);
    case 'replaceTimeline':
      return replaceTimelineOn(player, branching, message.timeline, message.at);
    case 'undo':
      return undoOn(player, branching, outlasts);
    case 'redo':
      return redoOn(player, branching);
    case 'switchTo':
      return switchOn(player, branching, message.branch);
  }
}

/**
 * Prepares a seek to `at`: restores an earlier checkpoint if that helps, and makes the next frame replace what
 * the page has.
 */
export function prepareSeek({ player, framing }: OpenRun, at: number): void {
  jumpBefore(player, at);
  resetFraming(framing);
}

export const currentSituationOf = ({ player, framing }: OpenRun): Situation =>
  situationOf(lastSurvey(framing, player), player.simulation.config.deployment);

export const openedMessageFields = ({
  player: { simulation },
}: OpenRun): { readonly config: Config; readonly seed: number; readonly processes: readonly string[] } => ({
  config: simulation.config.atStart ? configAtStart(simulation.config) : simulation.config,
  seed: simulation.seed,
  processes: simulation.processes,
});

export const queryRun = ({ player: { simulation, log } }: OpenRun, question: Question): Answer | null =>
  question.kind === 'command'
    ? readCommand(question)
    : simulation.read((seen) => optionalQueries.get().answer(question, { ...seen, notes: notesSoFar(log) }));

export const currentTotalsOf = ({ player, framing }: OpenRun): ClientTotals =>
  totalsOf(player.simulation, lastSurvey(framing, player));

/** Returns the configuration, seed and timeline that reproduce the run up to its current instant. */
export function tripleOf({ player, served }: OpenRun): RunSoFar {
  const { config, seed, actions } = timelineOf(player);
  const timeline = served ? actions.filter(({ at }) => at <= player.end) : actions; // no more than was shown
  return { config, seed, timeline, end: player.simulation.now };
}

/** Returns a copy of the simulation in which the current instant's events have all happened. It has no listener. */
export function copyOfSimulation(
  { player: { simulation } }: OpenRun,
  create: CreateSimulation,
): Player['simulation'] {
  const copy = create(configAtStart(simulation.config), simulation.seed, { listener: {} });
  copy.restore(simulation.checkpoint());
  copy.runUntil(simulation.now);
  return copy;
}

/**
 * Returns what reproduces the run (configuration, seed and timeline), and the run's hash at the end of the
 * current instant. The hash comes from a copy of the simulation, since a time slice may have stopped the
 * original halfway through that instant.
 */
export function hashAndTripleOf(
  side: OpenRun,
  create: CreateSimulation,
): { readonly hash: string; readonly triple: RunSoFar } {
  const { player } = side;
  const copy = copyOfSimulation(side, create);
  for (const { at, action } of player.actions.slice(player.applied)) {
    if (at > copy.now) break;
    copy.act(action);
    copy.runUntil(copy.now);
  }
  return { hash: copy.hash(), triple: tripleOf(side) };
}
