// The latest write of a real program to a key that is lost, or else the latest that no master in charge has.
// Boundary: reads the ledger's rows, and so misses those that it has forgotten.
import type { KeyCopy, LedgerRow, Simulation, Survey } from '../../engine';
import { CLIENTS } from '../../engine/names';

export interface LostWrite {
  readonly by: string;
  /** When it was acknowledged, µs. */
  readonly at: number;
  /** It does not count as lost: another server has it, or its key was replaced or has expired. */
  readonly isUncounted: boolean;
}

/** The last answer, under what it depends on, since reading all rows takes too long for each frame. */
export type LostWrites = Map<string, LostWrite | undefined>;

export function lostWriteTo(
  key: string,
  simulation: Pick<Simulation, 'ledgerRows' | 'processes'>,
  { ring, totals, master }: Pick<Survey, 'ring' | 'totals'> & { readonly master: KeyCopy | undefined },
  known: LostWrites,
): LostWrite | undefined {
  if (!master || !simulation.processes.includes(CLIENTS)) return undefined;
  const asked = `${totals.writesLost} ${totals.writesAtRisk > 0} ${master.name} ${master.history} ${key}`;
  if (!known.has(asked)) {
    const owners = new Set([master.name, ...ring.map(({ owner }) => owner)]);
    const isLacked = ({ on }: LedgerRow): boolean => !on.some((name) => owners.has(name));
    const rows = simulation
      .ledgerRows({ from: 1, count: Infinity })
      .filter((row) => row.key === key && row.db === 0 && row.command !== undefined);
    const found = rows.findLast(({ lost }) => lost !== null) ?? rows.findLast(isLacked);
    known.clear();
    known.set(asked, found && { by: found.by, at: found.at, isUncounted: found.lost === null });
  }
  return known.get(asked);
}
