// Finds the outcomes about keys that a cluster node had in slots that it does not own, and what it did with
// them.
// Boundary: the log has one line for each slot, and does not count the keys.
import { groupBy } from '../../../runs/lists.ts';
import type { StoryEventKind, OutcomeKind } from '../kinds.ts';
import type { ResolvedFact } from '../factIndex.ts';
import type { LogFinding, LogOutcome } from '../types.ts';
import { createOutcome } from './endState.ts';
import type { EndState } from './endState.ts';

/** The kinds of event about stray keys, each with the finding that says what it means for the keys. */
const strayKeyFindings = [
  ['keysDeleted', 'deletedKeysUncounted'],
  ['slotsImporting', 'keysNotServed'],
  ['slotsClaimed', null],
  ['lostSlotsEmptied', 'usualAfterMigration'],
] as const satisfies readonly (readonly [StoryEventKind & OutcomeKind, LogFinding['kind'] | null])[];

export function strayKeyOutcomes(ending: EndState): LogOutcome[] {
  return strayKeyFindings.flatMap(([kind, meaning]) =>
    [...groupBy(ending.all(kind), ({ by }) => by).values()].map((facts) => {
      // Each start from the same file finds the same slots again, so the counts of several starts do not add up.
      const largest = facts.reduce((most, fact) => (fact.count >= most.count ? fact : most));
      const findings = [...loadedKeysBefore(ending, largest), ...(meaning ? [{ kind: meaning }] : [])];
      return createOutcome(kind, [largest.by], [largest], { count: largest.count, findings });
    }),
  );
}

function loadedKeysBefore({ life }: EndState, { by: name, at }: ResolvedFact): LogFinding[] {
  const loaded = life(name).keyCounts.find((count) => count.source === 'file' && count.at === at);
  return loaded ? [{ kind: 'loadedKeys', name, from: at, keys: loaded.keys }] : [];
}
