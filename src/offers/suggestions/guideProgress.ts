// How far a person has come in a scenario's guide, and whether the run is still going on by itself. Pure.
// Boundary: nextActions.ts decides what the page offers from this.
import type { Note, TimedAction } from '../../engine/index.ts';
import { actionTable } from '../../engine/actions/fields.ts';
import { isAction } from '../../engine/actions/notes.ts';
import { isClientName } from '../../engine/names.ts';
import { presetNamed } from '../../runs/scenarios/presets.ts';
import { isLabScenario } from '../../runs/scenarios/index.ts';
import { guideOf, isWatched, scriptOf } from '../../story/state/guide.ts';
import { hasConnectionPool } from '../../story/state/run.ts';
import { hasSlots } from '../../story/state/servers.ts';
import { lessTrafficOffers } from '../available/applicationOffers.ts';
import { growthStateOf } from '../available/growth.ts';
import { appSettings } from '../../story/state/appSettings.ts';
import { serversWithKeysFirst } from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { lifecycleOffers, offersForNode, offersForWorld } from '../available/offers.ts';
import { matchesStep } from './ranking.ts';

/** The facts from which a person's progress through a scenario's guide is computed. */
export interface GuideProgress {
  /** The name of the run's scenario, or null if the run is not a scenario. */
  readonly preset: string | null;
  /** The notes of the run so far. They show what a person has done. */
  readonly notes: readonly Note[];
}

/** Whether the note only changes the application's settings, in a scenario with orders whose guide does not ask for that. */
function isAppSetup(note: Note, preset: string | null): boolean {
  if (note.type !== 'workloadChanged' || presetNamed(preset ?? '')?.config.app !== 'orders') return false;
  if (note.clientDiscovery === 'auto' && guideOf(preset)?.steps.some(({ kind }) => kind === 'followMaster'))
    return false;
  return Object.keys(note).every(
    (name) => appSettings.some((each) => each === name) || !(name in actionTable.workload.takes),
  );
}

/**
 * Counts the steps that a person has taken so far. Actions at the same instant count as one press of a
 * button. The scenario's script, terminal input, clients' commands and the application's settings do not count.
 */
export function countPresses({ preset, notes }: GuideProgress): number {
  const script = scriptOf(preset);
  const isPress = (note: Note): boolean =>
    isAction(note) &&
    !script.has(note.at) &&
    !isAppSetup(note, preset) &&
    note.type !== 'typed' &&
    (note.type !== 'command' || !isClientName(note.process));
  return new Set(notes.filter(isPress).map(({ at }) => at)).size;
}

/**
 * Counts the steps of the guide that are left, or returns a negative number if a person has gone beyond them.
 * A guide with a goal has infinitely many until the goal is reached. A run that is no scenario has one step.
 */
export function countStepsLeft(context: OfferContext, progress: GuideProgress): number {
  const guide = guideOf(progress.preset);
  if (guide?.goal) return context.deployment === guide.goal && !growthStateOf(context) ? -1 : Infinity;
  return (guide?.steps.length ?? 1) - countPresses(progress);
}

/**
 * Whether a scenario is finished: all keys are served, and the person has taken at least one step of its
 * guide. If the guide has a goal, the goal must be reached. If the scenario is only watched, it is finished
 * once no cut is left. The lab never ends.
 */
export function hasScenarioEnded(context: OfferContext, progress: GuideProgress): boolean {
  const guide = guideOf(progress.preset);
  if (!guide || isLabScenario(progress.preset) || context.blockers.length > 0) return false;
  if (lessTrafficOffers(context).length > 0) return false;
  if (isWatched(progress.preset) && context.cuts.length > 0) return false;
  return countStepsLeft(context, progress) < Math.max(1, guide.steps.length);
}

/** Returns the name of a running master with slots, if possible one that has a replica. */
function chooseMasterToKill(context: OfferContext): string | null {
  const servers = serversWithKeysFirst(context);
  const masters = servers.filter(
    ({ role, process, slots }) => role === 'master' && process === 'up' && slots.length > 0,
  );
  const withReplica = masters.find(({ name }) => servers.some(({ master }) => master === name));
  return (withReplica ?? masters[0])?.name ?? null;
}

/**
 * Whether the note records an action that makes `openingKill` return null from then on. Changing a link or
 * using a terminal does not count.
 */
const endsOpening = (note: Note): boolean =>
  isAction(note) && note.type !== 'linkChanged' && note.type !== 'typed' && note.type !== 'hungUp';

/**
 * Returns the fault to suggest as the first action in a healthy run: the guide's first step, or else the kill
 * of a master. Returns null once a person has acted, in a scenario that is only watched, and if the workload
 * has a connection pool, as in the scenarios about load.
 */
export function openingKill(context: OfferContext, { notes, preset }: GuideProgress): Offer | null {
  if (isWatched(preset) || hasConnectionPool(context.config) || context.blockers.length > 0) return null;
  const script = scriptOf(preset);
  if (notes.some((note) => endsOpening(note) && !script.has(note.at) && !isAppSetup(note, preset)))
    return null;
  const step = guideOf(preset)?.steps[0] ?? { kind: 'kill', who: chooseMasterToKill(context) ?? '' };
  const node = context.nodes.find(({ name, zone }) => name === step.who || zone === step.who);
  // Repairs are suggested only when something is broken.
  if (!node || (step.kind !== 'kill' && step.kind !== 'loseReplies')) return null;
  const offers = node.name === step.who ? offersForNode(node, context) : offersForWorld(context);
  return offers.find(matchesStep(step)) ?? null;
}

/**
 * Returns the offer for the kill that the scenario's guide begins with, or null once that kill or a failover
 * has happened. Unlike `openingKill`, it still returns the offer after a teacher has made other changes. It
 * also returns null during an outage, and for a guide with a goal, which is not about one kill.
 */
export function pendingGuideKill(context: OfferContext, { preset, notes }: GuideProgress): Offer | null {
  const guide = guideOf(preset);
  const step = guide?.steps[0];
  if (step?.kind !== 'kill' || guide?.goal || context.blockers.length > 0) return null;
  const hasHappened = notes.some(
    ({ type, process }) =>
      type === 'promoted' || type === 'becameMaster' || (type === 'killed' && process === step.who),
  );
  if (hasHappened) return null;
  return context.servers.filter(hasSlots).flatMap(lifecycleOffers).find(matchesStep(step)) ?? null;
}

/** Whether an action of the scenario's script comes after the instant `now` (µs) in this timeline. */
export function isScriptAhead(now: number, timeline: readonly TimedAction[], preset: string | null): boolean {
  const script = scriptOf(preset);
  return now < (timeline.findLast(({ at }) => script.has(at))?.at ?? 0);
}

const USUAL_REACTION_US = 30_000_000;

/**
 * Returns how long (µs) after the last action a presentation clicker keeps playing while the servers react. It
 * needs a limit, since some waits never end. A long timeout takes twice its time, so that its failover is seen.
 */
function maxReactionUs({ config, deployment, compared }: OfferContext): number {
  const timeoutMs = config?.[deployment === 'sentinel' ? 'down-after-milliseconds' : 'cluster-node-timeout'];
  return Math.max(2000 * (timeoutMs ?? 0), USUAL_REACTION_US, compared ? maxReactionUs(compared.context) : 0);
}

/** The time that a command needs to reach its server. Before that, the same action would be suggested again. */
const COMMAND_ARRIVAL_US = 10_000;

/**
 * Whether more will happen after the instant `now` (µs) without the user: the timeline has later actions
 * (from a script, or after a rewind), or the servers are still reacting to the last one.
 */
export function isRunGoingOn(
  now: number,
  timeline: readonly TimedAction[],
  { isWaiting, context }: { readonly isWaiting: boolean; readonly context: OfferContext },
): boolean {
  const lastActionAt = timeline.at(-1)?.at ?? -Infinity;
  return now < lastActionAt + (isWaiting ? maxReactionUs(context) : COMMAND_ARRIVAL_US);
}
