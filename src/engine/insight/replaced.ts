// The writes of real programs whose last copy went with a process or under a full copy, but that do not count as lost.
// Source: SPEC W3, W7. Boundary: reads the ledger's rows, and so misses those that it has forgotten.
import { extentsOf } from '../checkers/copies';
import { isAmong } from '../checkers/ledger';
import { lookup, rememberedIn } from '../checkers/rows';
import type { Write } from '../checkers/write';
import type { Extent } from '../server/persistence/shapes';
import { ledgerOf } from '../survey/observers';
import type { Looked } from './looked';

export interface ReplacedQuestion {
  readonly kind: 'replaced';
}

export interface Dropped {
  /** The server that had the last copies, and the number of the note that led to their end. */
  readonly node: string;
  readonly note: number;
  /** Null once the ledger has forgotten rows. */
  readonly writes: number | null;
}

export interface Replaced {
  readonly kind: 'replaced';
  readonly dropped: readonly Dropped[];
}

export function readReplaced({ run }: Looked): Replaced {
  const ledger = ledgerOf(run);
  const { rows, past } = ledger;
  const failures = past.departures.filter(({ way }) => way === 'ended' || way === 'copied');
  if (failures.length === 0) return { kind: 'replaced', dropped: [] };
  const look = lookup(ledger, run);
  const kept = look.servers.flatMap(({ server }) => extentsOf(server));
  const isIn = (extents: readonly Extent[], write: Write): boolean =>
    extents.some((extent) => isAmong(ledger, extent, write));
  const ends = rememberedIn(rows)
    .filter((write) => write.sender && !rows.losses.has(write.number))
    .filter((write) => !isIn(kept, write) && !look.isWatched(write))
    .map((write) => past.departures.findLast(({ had }) => isIn(had, write)));
  const dropped = new Map<string, Dropped>();
  for (const failure of failures) {
    const writes = ends.filter((end) => end === failure).length;
    if (writes === 0) continue;
    const [node, note] = [run.processes[failure.index]?.name ?? '', failure.note];
    const all = writes + (dropped.get(`${node} ${note}`)?.writes ?? 0); // its memory and its file go one after the other
    dropped.set(`${node} ${note}`, { node, note, writes: rows.foldedRows > 0 ? null : all });
  }
  return { kind: 'replaced', dropped: [...dropped.values()] };
}
