// The lost writes, counted by key and by client. Source: SPEC W7, W8. Boundary: reads; it counts the rows that the ledger keeps.
import { rowAt } from '../checkers/rows';
import { placeOf } from '../checkers/write';
import type { Write } from '../checkers/write';
import { ledgerOf, totals } from '../survey/observers';
import type { Looked } from './looked';

export interface LossesQuestion {
  readonly kind: 'losses';
}

interface Share {
  readonly name: string;
  /** The database of a key, else 0. */
  readonly db: number;
  readonly writes: number;
}

interface Tally {
  /** The largest first. */
  readonly top: readonly Share[];
  /** How many more names there are, and their writes together. */
  readonly others: number;
  readonly otherWrites: number;
}

export interface Losses {
  readonly kind: 'losses';
  /** As in its row, a write to several keys counts for one of them. */
  readonly byKey: Tally;
  readonly hasFurtherKeys: boolean;
  readonly byClient: Tally;
  /** Lost writes without a row, which are in neither tally. */
  readonly forgotten: number;
}

/** With the line of the others. */
const MOST_LINES = 4;

function tally(writes: readonly Write[], shareOf: (write: Write) => Omit<Share, 'writes'>): Tally {
  const shares = new Map<string, Share>();
  for (const { name, db } of writes.map(shareOf)) {
    const id = `${db} ${name}`;
    shares.set(id, { name, db, writes: (shares.get(id)?.writes ?? 0) + 1 });
  }
  const all = [...shares.values()].sort((a, b) => b.writes - a.writes);
  const top = all.length > MOST_LINES ? all.slice(0, MOST_LINES - 1) : all;
  const otherWrites = top.reduce((left, share) => left - share.writes, writes.length);
  return { top, others: all.length - top.length, otherWrites };
}

export function readLosses({ run }: Looked): Losses {
  const { rows } = ledgerOf(run);
  const recent = [...rows.losses.keys()]
    .filter((number) => number > rows.foldedRows)
    .flatMap((number) => rowAt(rows, number - 1 - rows.foldedRows) ?? []);
  const lost = [...rows.olderLosses.map(({ write }) => write), ...recent].sort((a, b) => a.number - b.number);
  return {
    kind: 'losses',
    byKey: tally(lost, ({ key, db }) => ({ name: key, db })),
    hasFurtherKeys: lost.some((write) => write.sender?.further?.some((place) => place !== placeOf(write))),
    byClient: tally(lost, ({ sender, client }) => ({ name: sender?.program || client, db: 0 })),
    forgotten: totals(run).writesLost - lost.length,
  };
}
