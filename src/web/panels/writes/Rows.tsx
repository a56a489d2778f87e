// Single writes, the latest first. A wider panel has more columns.
import { CLIENTS } from '../../../engine/names';
import { stamp } from '../../../i18n';
import type { WritesTexts } from '../../../i18n';
import { commandText, readable } from '../../../i18n/wire';
import { echoedLine } from '../../../runs/rediscli/echo';
import type { LedgerPage } from '../../store';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { originOf } from './origin';

const wide = ['client', 'by', 'sentAt', 'durable'] as const;

type Row = LedgerPage['rows'][number];

interface Props {
  readonly rows: readonly Row[];
  readonly texts: WritesTexts;
}

/** The key, the command, and what became of a write that failed, was lost, or whose value is no longer there. */
function About({ row, texts }: { readonly row: Row; readonly texts: WritesTexts }) {
  const { reading, served } = useWords();
  const { why } = reading.ledger;
  const notes = useRunState((state) => (row.lost === null ? null : state.notes));
  const { key, db, client, command, by, failed, lost, since, isReplaced } = row;
  const outdated = isReplaced ? texts.place.superseded : since && texts.since[since];
  const fate =
    failed !== null ? texts.failed(failed) : lost !== null ? texts.lostBecause(why[lost]) : outdated;
  const origin = notes && originOf(row, notes);
  return (
    <th scope="row">
      {commandText([key])}
      {db !== null && db > 0 && <span className="muted"> db {db}</span>}
      {command !== undefined && (
        <small>
          {client === CLIENTS ? served.programs.unnamed : client}: {readable(echoedLine(command))}
        </small>
      )}
      {(lost !== null || isReplaced) && (
        <small>
          {origin ? texts.acknowledgedWhile[origin.was](by, origin.successor) : texts.acknowledgedBy(by)}
        </small>
      )}
      {fate && <small className="writes-fate">{fate}</small>}
    </th>
  );
}

export function Rows({ rows, texts }: Props) {
  const names = (who: readonly string[]) => (who.length > 0 ? who.join(' ') : texts.nobody);
  const hasCopies = rows.some(({ lost }) => lost === null);
  const always = hasCopies ? (['time', 'key', 'on'] as const) : (['time', 'key'] as const);
  const cells = (row: Row): Readonly<Record<(typeof wide)[number], string>> => ({
    client: row.client,
    by: row.by || texts.nobody,
    sentAt: row.sentAt === null ? '–' : stamp(row.sentAt),
    durable: names(row.durableOn),
  });
  return (
    <table className="writes-rows" aria-label={texts.list}>
      <thead>
        <tr>
          {always.map((column) => (
            <th key={column} scope="col">
              {texts.columns[column]}
            </th>
          ))}
          {wide.map((column) => (
            <th key={column} scope="col" className="writes-wide">
              {texts.columns[column]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.toReversed().map((row) => (
          <tr
            key={row.number ?? `${row.client} ${row.sentAt} ${row.at} ${row.key}`}
            data-lost={row.lost !== null}
          >
            <td>{stamp(row.at)}</td>
            <About row={row} texts={texts} />
            {hasCopies && <td>{row.lost === null ? names(row.on) : '–'}</td>}
            {wide.map((column) => (
              <td key={column} className="writes-wide">
                {cells(row)[column]}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
