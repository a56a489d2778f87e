// Reads a scenario's guide and script from its row. Pure.
import type { OfferKind } from '../../i18n/offers';
import { presetNamed } from '../../runs/share/presets';
import { scenarioNamed } from '../../runs/share/scenarios';
import type { Guide } from '../../runs/share/scenarios/scenario';
import { REPLY_NOTICE_US } from './facts';

export interface Suggestion {
  readonly kind: OfferKind;
  readonly who: string;
}

export const guideOf = (preset: string | null): Guide | null => scenarioNamed(preset)?.guide ?? null;

/** The world's own script is what there is to see, so it suggests no kill. */
export const isWatched = (preset: string | null): boolean =>
  guideOf(preset)?.steps.length === 0 && scriptOf(preset).size > 0;

/** Its script repairs what it breaks. */
export const healsItself = (preset: string | null): boolean =>
  presetNamed(preset ?? '')?.timeline.at(-1)?.action.type === 'heal';

/** Instants (µs) of the actions that come with a preset: no person did them. */
export const scriptOf = (preset: string | null): ReadonlySet<number> =>
  new Set(presetNamed(preset ?? '')?.timeline.map(({ at }) => at));

/** A scripted command is answered within this time. */
const ANSWER_US = 200_000;

/** The instant (µs) until which the script has something to show. The answer to its last command stays for a while. */
export const scriptEndOf = (preset: string | null): number =>
  Math.max(0, ...scriptOf(preset)) + (isWatched(preset) ? REPLY_NOTICE_US + ANSWER_US : 0);
