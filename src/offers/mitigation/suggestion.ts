// Decides what the story says about settings: which one to compare, or that none would have helped. Pure.
// Boundary: the page loads this folder with the first action. nextActions.ts places the button.
import type { Note } from '../../engine/record.ts';
import type { OfferContext } from '../actions/offer.ts';
import { comparisonForChange } from './changedSettings.ts';
import { chooseMitigation } from './mitigation.ts';
import type { IncidentFacts, Mitigation } from './mitigation.ts';

export { hasWaitFallenShort, isLossUnpreventable } from './mitigation.ts';

interface RunSoFar {
  readonly context: OfferContext;
  readonly notes: readonly Note[];
  readonly preset: string | null;
}

/**
 * Returns the setting to compare: the user's own latest change, or else the one to try after a loss or an outage,
 * which needs the `incident`. A loss that the change has not prevented comes first. The one that was `tried` last
 * is not offered again for the same incident.
 */
export function suggestMitigation(
  { context, notes, preset }: RunSoFar,
  incident: IncidentFacts | undefined,
  tried: Mitigation | null,
): Mitigation | null {
  const remedy = incident && chooseMitigation(context, notes, incident);
  const change = context.config?.lab ? null : comparisonForChange(notes, preset, context.config);
  const candidates = remedy?.isForLoss && change?.kind !== 'withChange' ? [remedy, change] : [change, remedy];
  return (
    candidates.find((each) => each && (each.faultAt !== tried?.faultAt || each.kind !== tried.kind)) ?? null
  );
}
