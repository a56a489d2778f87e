// What the next press of a clicker does, and whether a scenario has shown what it is about. Pure.
import type { Note, TimedAction } from '../../engine';
import { isClientName } from '../../engine/names';
import { hasSlots } from '../state/servers';
import { growthIn } from './growth';
import { guideOf, scriptOf } from '../state/guide';
import { nextOffers, fits } from './next';
import { isAboutLoad } from './offer';
import type { Offer, OfferContext } from './offer';
import { lifeOffers } from './offers';
import { promptIn } from './prompt';
import { isAction } from '../../engine/actions/notes';

export interface Progress {
  readonly preset: string | null;
  readonly notes: readonly Note[];
}

/** A person's presses so far. Reading and writing keys is none. */
function pressesIn({ preset, notes }: Progress): number {
  const script = scriptOf(preset);
  const isPress = (note: Note): boolean =>
    isAction(note) &&
    !script.has(note.at) &&
    note.type !== 'typed' &&
    (note.type !== 'command' || !isClientName(note.process));
  return new Set(notes.filter(isPress).map(({ at }) => at)).size;
}

/** At rest: how many steps of the scenario are left. Negative if a person has gone on. */
export function stepsLeft(context: OfferContext, progress: Progress): number {
  const { preset } = progress;
  const goal = guideOf(preset)?.goal;
  if (goal) return context.deployment === goal && !growthIn(context) ? -1 : Infinity;
  return (guideOf(preset)?.steps.length ?? 1) - pressesIn(progress);
}

/** Some waits never end. */
const PATIENCE_US = 30_000_000;

/** Whether the run goes on by itself: by a script, after a rewind, or because servers are still reacting. */
export function goesOn(at: number, actions: readonly TimedAction[], isWaiting: boolean): boolean {
  const actedAt = actions.at(-1)?.at ?? -Infinity;
  return at < actedAt + ARRIVES_US || (isWaiting && at < actedAt + PATIENCE_US);
}

/** Until a command has arrived, the same action would be suggested again. */
const ARRIVES_US = 10_000;

const isFailover = (type: Note['type']): boolean => type === 'promoted' || type === 'becameMaster';

/** A teacher's own changes do not replace the kill that the scenario is about. */
function pendingKill({ servers, blockers }: OfferContext, { preset, notes }: Progress): Offer | null {
  const [first] = guideOf(preset)?.steps ?? [];
  if (first?.kind !== 'kill' || guideOf(preset)?.goal || blockers.length > 0) return null;
  if (notes.some(({ type, process }) => isFailover(type) || (type === 'killed' && process === first.who)))
    return null;
  return servers.filter(hasSlots).flatMap(lifeOffers).find(fits(first)) ?? null;
}

/** At rest: the action of the next press, or null at the end. Whatever a person has broken is repaired first. */
export function nextPress(context: OfferContext, progress: Progress): Offer | null {
  const pending = pendingKill(context, progress);
  if (pending) return pending;
  const left = stepsLeft(context, progress);
  const untouched =
    pressesIn(progress) === 0 && left > 0 ? promptIn(context, { ...progress, notes: [] }) : null;
  const [next = null] = untouched ? [untouched] : nextOffers(context, progress.preset);
  if (!next || left > 0 || context.blockers.length > 0) return next;
  return left === 0 || next.kind === 'kill' || isAboutLoad(next) ? null : next;
}
