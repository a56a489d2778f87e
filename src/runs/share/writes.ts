// The ledger's page, with a mark on the writes that it counts as not on the master, but replaced or expired anyway.
// Boundary: asks the engine and changes nothing. While other writes are not on the master either, only the certain ones are marked.
import { answer, keySlot } from '../../engine';
import type { LedgerPage, Question, Simulation } from '../../engine';

export type WritesQuestion = Extract<Question, { kind: 'ledger' }> & { readonly replacedOnly?: boolean };

export type WriteRow = LedgerPage['rows'][number] & { readonly isReplaced?: true };

/** Its `outdated` leaves out the marked writes. */
export interface WritesPage extends LedgerPage {
  readonly rows: readonly WriteRow[];
}

export function readWrites(
  simulation: Pick<Simulation, 'read' | 'survey'>,
  question: WritesQuestion,
): WritesPage {
  const ask = (asked: WritesQuestion) =>
    simulation.read((seen) => answer(asked, { ...seen, notes: [] })) as LedgerPage;
  const { count, lostOnly, replacedOnly } = question;
  if (lostOnly) return ask(question);
  const few = replacedOnly ? null : ask(question);
  if (few?.totals.superseded === 0) return few;
  const page = few && few.rows.length < count ? few : ask({ ...question, count: Infinity });
  const { ring } = simulation.survey();
  function isReplaced({ number, lost, key, on, since }: WriteRow): boolean {
    if (number === null || lost !== null || (page.totals.elsewhere > 0 && since !== 'superseded'))
      return false;
    const slot = keySlot(key);
    return !on.includes(ring.find(({ first, last }) => first <= slot && slot <= last)?.owner ?? '');
  }
  const rows = page.rows.map((row): WriteRow => (isReplaced(row) ? { ...row, isReplaced: true } : row));
  const replaced = rows.filter((row) => row.isReplaced);
  return {
    ...page,
    outdated: page.outdated - replaced.filter(({ since }) => since !== null).length,
    rows: (replacedOnly ? replaced : rows).slice(-count),
  };
}
