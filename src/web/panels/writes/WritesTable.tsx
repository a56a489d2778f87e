// The table of individual writes in the Writes tool, latest first. A wider panel shows more columns.
import { Fragment } from 'react';
import { stamp } from '../../../i18n/index.ts';
import type { WritesTexts } from '../../../i18n/index.ts';
import { commandText, readable } from '../../../i18n/formatting/wire.ts';
import { readingTextsOf } from '../../../i18n/lazy/reading.ts';
import { echoedLine } from '../../../runs/rediscli/echo.ts';
import type { LedgerPage } from '../../store/index.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { findWriteLossCause } from './lossCause.ts';
import { useClientLabel } from './useClientLabel.ts';

const wideColumns = ['client', 'by', 'sentAt', 'durable'] as const;

/**
 * A write in the ledger, the run's record of client writes. The server `by` acknowledged it, and the servers
 * `on` have it in memory. Four fields say what may have become of it:
 * - `failed`: why it was never acknowledged.
 * - `lost`: why it was lost after it had been acknowledged.
 * - `isReplaced`: the master lacks it, but it does not count as lost, since its key was later overwritten or
 *   deleted, or has expired. The texts call this `superseded`.
 * - `since`: what has happened to its key since, if the write is not lost but its value is no longer there.
 */
type LedgerEntry = LedgerPage['rows'][number];

/** The two optional lines of text below a write. */
interface WriteFate {
  /**
   * The sentence that says which server acknowledged the write. Null unless the current master lacks the
   * write.
   */
  readonly server: string | null;
  /**
   * The sentence that says why the write failed or was lost, or why its value is gone. Null if none applies.
   */
  readonly end: string | null;
}

const isSameFate = (a: WriteFate, b: WriteFate | undefined): boolean =>
  a.server === b?.server && a.end === b.end;

const isMissingOnMaster = ({ lost, isReplaced }: LedgerEntry): boolean =>
  lost !== null || isReplaced === true;

interface Props {
  readonly rows: readonly LedgerEntry[];
  readonly texts: WritesTexts;
}

/**
 * Returns a function that describes what became of a write. It subscribes to the notes (the events of the
 * run) only if `hasMissingWrites` is set.
 */
function useFateOf(texts: WritesTexts, hasMissingWrites: boolean): (row: LedgerEntry) => WriteFate {
  const { why } = readingTextsOf(useWords()).ledger;
  const notes = useRunState((state) => (hasMissingWrites ? state.notes : null));
  return (row) => {
    const { by, failed, lost, since: keyFate, isReplaced } = row;
    const whyValueIsGone = isReplaced ? texts.place.superseded : keyFate && texts.since[keyFate];
    // `was` says whether the master was cut off from its successor, or had already been replaced by it.
    const lossCause = notes && findWriteLossCause(row, notes);
    const server = lossCause
      ? texts.acknowledgedWhile[lossCause.was](by, lossCause.successor)
      : texts.acknowledgedBy(by);
    const whyLost = lost === null ? null : texts.lostBecause(why[lost]);
    return {
      server: isMissingOnMaster(row) ? server : null,
      end: failed === null ? (whyLost ?? whyValueIsGone) : texts.failed(failed),
    };
  };
}

function FateLines({ server, end }: WriteFate) {
  return (
    <>
      {server && <small>{server}</small>}
      {end && <small className="writes-fate">{end}</small>}
    </>
  );
}

/** Shows a write's key. If a real program sent the write, its name and command are shown below. */
function KeyAndCommand({
  row: { key, db, command },
  client,
}: {
  readonly row: LedgerEntry;
  readonly client: string;
}) {
  return (
    <>
      {commandText([key])}
      {db !== null && db > 0 && <span className="muted"> db {db}</span>}
      {command !== undefined && (
        <small>
          {client}: {readable(echoedLine(command))}
        </small>
      )}
    </>
  );
}

const namesOf = (servers: readonly string[], texts: WritesTexts) =>
  servers.length > 0 ? servers.join(' ') : texts.nobody;

const wideCells = (
  row: LedgerEntry,
  client: string,
  texts: WritesTexts,
): Readonly<Record<(typeof wideColumns)[number], string>> => ({
  client,
  by: row.by || texts.nobody,
  sentAt: row.sentAt === null ? '–' : stamp(row.sentAt),
  durable: namesOf(row.durableOn, texts),
});

/**
 * The table's rows. If no write has a copy left, consecutive rows with the same `WriteFate` show it once,
 * above them.
 */
function Body({ rows, texts, hasCopies }: Props & { readonly hasCopies: boolean }) {
  const fateOf = useFateOf(texts, rows.some(isMissingOnMaster));
  const labelOf = useClientLabel();
  const lines = rows.toReversed().map((row) => ({ row, fate: fateOf(row) }));
  return lines.map(({ row, fate }, at) => (
    <Fragment key={row.number ?? `${row.client} ${row.sentAt} ${row.at} ${row.key}`}>
      {!hasCopies && !isSameFate(fate, lines[at - 1]?.fate) && (
        <tr data-bad={row.lost !== null}>
          <td colSpan={2}>
            <FateLines {...fate} />
          </td>
        </tr>
      )}
      <tr data-lost={row.lost !== null}>
        <td>{stamp(row.at)}</td>
        <th scope="row">
          <KeyAndCommand row={row} client={labelOf(row.client)} />
          {hasCopies && <FateLines {...fate} />}
        </th>
        {hasCopies && <td>{row.lost === null ? namesOf(row.on, texts) : '–'}</td>}
        {wideColumns.map((column) => (
          <td key={column} className="writes-wide">
            {wideCells(row, labelOf(row.client), texts)[column]}
          </td>
        ))}
      </tr>
    </Fragment>
  ));
}

/**
 * Lists writes with their time, their key and what became of them. The column of the servers that have each
 * write is left out if every write is lost, or is replaced and on no server.
 */
export function WritesTable({ rows, texts }: Props) {
  const hasCopies = rows.some(({ lost, isReplaced, on }) => (isReplaced ? on.length > 0 : lost === null));
  const columns = hasCopies ? (['time', 'key', 'on'] as const) : (['time', 'key'] as const);
  return (
    <table className="writes-rows" aria-label={texts.list}>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {texts.columns[column]}
            </th>
          ))}
          {wideColumns.map((column) => (
            <th key={column} scope="col" className="writes-wide">
              {texts.columns[column]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <Body rows={rows} texts={texts} hasCopies={hasCopies} />
      </tbody>
    </table>
  );
}
