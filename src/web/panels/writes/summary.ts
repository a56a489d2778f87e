// What the tool says about one answer of the ledger: its sentence, and the rows of its two tables. Boundary: no texts.
import type { LedgerPage } from '../../store';

/** The most important fact, and its figure. */
export function verdictOf({ totals: { lost, acknowledged }, atRisk }: LedgerPage) {
  if (lost > 0) return { verdict: 'lost', writes: lost } as const;
  if (atRisk > 0) return { verdict: 'atRisk', writes: atRisk } as const;
  return { verdict: acknowledged > 0 ? 'safe' : 'none', writes: acknowledged } as const;
}

/** Each acknowledged write is in one of these. Rare places are left out while they are empty. */
export function placesIn({ totals }: LedgerPage) {
  const places = [
    ['everywhere', totals.everywhere],
    ['someReplicas', totals.someReplicas],
    ['masterOnly', totals.masterOnly],
    ['otherMaster', totals.otherMaster],
    ['elsewhere', totals.elsewhere - totals.otherMaster],
    ['superseded', totals.superseded],
    ['lost', totals.lost],
  ] as const;
  return places.filter(([place, writes]) => writes > 0 || place === 'everywhere' || place === 'masterOnly');
}

/** These overlap with the places, or are no acknowledged writes. */
export const othersIn = ({ totals, outdated }: LedgerPage) =>
  [
    ['durable', totals.durable],
    [totals.superseded > 0 ? 'othersOutdated' : 'outdated', outdated],
    ['failed', totals.failed],
  ] as const;
