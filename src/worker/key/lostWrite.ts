// The latest lost write of a real program to a key. Boundary: reads the ledger's rows, and so misses those that it has forgotten.
import type { Simulation } from '../../engine';
import { CLIENTS } from '../../engine/names';

export interface LostWrite {
  readonly by: string;
  /** When it was acknowledged, µs. */
  readonly at: number;
}

/** The last answer, under its key and the number of lost writes, since reading all rows takes too long for each frame. */
export type LostWrites = Map<string, LostWrite | undefined>;

export function lostWriteTo(
  key: string,
  simulation: Pick<Simulation, 'ledgerRows' | 'processes'>,
  writesLost: number,
  known: LostWrites,
): LostWrite | undefined {
  if (writesLost === 0 || !simulation.processes.includes(CLIENTS)) return undefined;
  const asked = `${writesLost} ${key}`;
  if (!known.has(asked)) {
    const found = simulation
      .ledgerRows({ from: 1, count: Infinity })
      .findLast((row) => row.lost !== null && row.key === key && row.db === 0 && row.command !== undefined);
    known.clear();
    known.set(asked, found && { by: found.by, at: found.at });
  }
  return known.get(asked);
}
