// Looks up a scenario's guide (the steps that the page suggests) and its script (the actions that happen by
// themselves). `preset` is always the scenario's name, or null for any other run. Pure.
import type { OfferKind } from '../../i18n/texts/stage/offers.ts';
import { presetNamed } from '../../runs/scenarios/presets.ts';
import { scenarioNamed } from '../../runs/scenarios/index.ts';
import type { Guide } from '../../runs/scenarios/scenario.ts';
import { REPLY_NOTICE_US } from './facts.ts';

/**
 * One step of a scenario's guide, such as "kill n1". It matches any `Offer` with the same `kind` and `who`.
 */
export interface Suggestion {
  readonly kind: OfferKind;
  /** The name of the node or zone that the offer acts on. Empty if it has no target. */
  readonly who: string;
}

/** Returns the guide of the scenario with this name, or null if there is no such scenario. */
export const guideOf = (preset: string | null): Guide | null => scenarioNamed(preset)?.guide ?? null;

/**
 * Whether a person only watches this scenario: it has a script, and its guide has no steps. The page then
 * suggests no kill.
 */
export const isWatched = (preset: string | null): boolean =>
  guideOf(preset)?.steps.length === 0 && scriptOf(preset).size > 0;

/**
 * Whether the last action of this scenario's script heals a network cut, so that the page need not suggest
 * healing it.
 */
export const healsItself = (preset: string | null): boolean =>
  presetNamed(preset ?? '')?.timeline.at(-1)?.action.type === 'heal';

/** Returns the instants (µs) of the actions in a scenario's script, which happen without a person's doing. */
export const scriptOf = (preset: string | null): ReadonlySet<number> =>
  new Set(presetNamed(preset ?? '')?.timeline.map(({ at }) => at));

/** The time to allow for the reply to a command in a scenario's script. */
const ANSWER_US = 200_000;

/**
 * Returns the instant (µs) at which a scenario's script ends: that of its last action, or 0 without one. A
 * scenario that is only watched also gets time for the last reply to arrive and be read.
 */
export const scriptEndOf = (preset: string | null): number =>
  Math.max(0, ...scriptOf(preset)) + (isWatched(preset) ? REPLY_NOTICE_US + ANSWER_US : 0);
