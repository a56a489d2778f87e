// Single writes, the latest first. A wider panel has more columns.
import { stamp } from '../../../i18n';
import type { WritesTexts } from '../../../i18n';
import { commandText, readable } from '../../../i18n/wire';
import { echoedLine } from '../../../runs/rediscli/echo';
import type { LedgerPage } from '../../store';
import { useWords } from '../../ui/words';

const always = ['time', 'key', 'on'] as const;
const wide = ['client', 'by', 'sentAt', 'durable'] as const;

type Row = LedgerPage['rows'][number];

interface Props {
  readonly rows: readonly Row[];
  readonly texts: WritesTexts;
}

export function Rows({ rows, texts }: Props) {
  const why = useWords().reading.ledger.why;
  const names = (who: readonly string[]) => (who.length > 0 ? who.join(' ') : texts.nobody);
  /** What became of a write that failed, was lost, or whose value is no longer there. */
  function fate({ failed, lost, since, isReplaced }: Row): string | null {
    if (failed !== null) return texts.failed(failed);
    return lost !== null ? why[lost] : isReplaced ? texts.place.superseded : since && texts.since[since];
  }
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
            <th scope="row">
              {commandText([row.key])}
              {row.command !== undefined && (
                <small className="writes-command">
                  {row.client}: {readable(echoedLine(row.command))}
                </small>
              )}
              {fate(row) && <small>{fate(row)}</small>}
            </th>
            <td>{names(row.on)}</td>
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
