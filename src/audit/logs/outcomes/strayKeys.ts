// Finds the outcomes about keys that a cluster node had in slots that it does not own, and what it did with
// them.
// Boundary: the log has one line for each slot, and does not count the keys.
import type { Kind, OutcomeKind } from '../kinds';
import { grouped } from '../seen';
import type { Seen } from '../seen';
import type { Finding, Outcome } from '../types';
import { outcome } from './ending';
import type { Ending } from './ending';

/** The kinds of event about stray keys, each with the finding that says what it means for the keys. */
const meanings = [
  ['keysDeleted', 'deletedKeysUncounted'],
  ['slotsImporting', 'keysNotServed'],
  ['slotsClaimed', null],
  ['lostSlotsEmptied', 'usualAfterMigration'],
] as const satisfies readonly (readonly [Kind & OutcomeKind, Finding['kind'] | null])[];

export function ofStrayKeys(ending: Ending): Outcome[] {
  return meanings.flatMap(([kind, meaning]) =>
    [...grouped(ending.all(kind), ({ by }) => by).values()].map((facts) => {
      // Each start from the same file finds the same slots again, so the counts of several starts do not add up.
      const largest = facts.reduce((most, fact) => (fact.count >= most.count ? fact : most));
      const findings = [...loadedKeysBefore(ending, largest), ...(meaning ? [{ kind: meaning }] : [])];
      return outcome(kind, [largest.by], [largest], { count: largest.count, findings });
    }),
  );
}

function loadedKeysBefore({ life }: Ending, { by: name, at }: Seen): Finding[] {
  const loaded = life(name).keyCounts.find((count) => count.source === 'file' && count.at === at);
  return loaded ? [{ kind: 'loadedKeys', name, from: at, keys: loaded.keys }] : [];
}
