// Derives the Writes tool's summary and its two tables of counts from one ledger answer.
// Boundary: no texts.
import type { LedgerPage } from '../../store';

/**
 * Returns the most important fact about the writes (lost, at risk, safe or none), and how many it applies to.
 */
export function summarizeWrites({ totals: { lost, acknowledged }, atRisk }: LedgerPage) {
  if (lost > 0) return { verdict: 'lost', writes: lost } as const;
  if (atRisk > 0) return { verdict: 'atRisk', writes: atRisk } as const;
  return { verdict: acknowledged > 0 ? 'safe' : 'none', writes: acknowledged } as const;
}

/**
 * Counts the acknowledged writes by where they are now. Each is in exactly one row. Rare rows are left out
 * while they are empty.
 */
export function countWritesByPlace({ totals }: LedgerPage) {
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

/**
 * Counts the durable, outdated and failed writes. These overlap with the counts by place, or were never
 * acknowledged.
 */
export const otherWriteCounts = ({ totals, outdated }: LedgerPage) =>
  [
    ['durable', totals.durable],
    [totals.superseded > 0 ? 'othersOutdated' : 'outdated', outdated],
    ['failed', totals.failed],
  ] as const;
