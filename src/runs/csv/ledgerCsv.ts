// The ledger's rows as CSV, for spreadsheets.
// Boundary: texts only; the caller chooses the rows and saves them.
import type { LedgerRow } from '../../engine/index.ts';
import { echoed, echoedLine } from '../rediscli/echo.ts';
import { toText } from '../transcript/bytes.ts';
import { toCsv } from './csv.ts';
import type { Cell } from './csv.ts';

const COLUMNS = 'number,ms,client,db,key,by,offset,on,durable,lost,lostMs,sentMs,failed';
const US_PER_MS = 1000;

type Row = LedgerRow & { readonly isReplaced?: true };

/** Returns the ledger's rows as CSV. The writes of real programs add two columns at the end. */
export const ledgerCsv = (rows: readonly Row[]): string =>
  rows.some(({ command }) => command !== undefined)
    ? toCsv([
        [...COLUMNS.split(','), 'command', 'replaced'],
        ...rows.map((row) => [
          ...cellsOf({ ...row, key: asText(row.key) }),
          echoedLine(row.command ?? ''),
          row.isReplaced ? 'yes' : '',
        ]),
      ])
    : toCsv([COLUMNS.split(','), ...rows.map(cellsOf)]);

/** Returns a key as text. Binary data get the escapes of redis-cli, so that the file is UTF-8. */
const asText = (word: string): string => (/^\P{Cc}*$/u.test(toText(word) ?? '\0') ? word : echoed(word));

const cellsOf = (row: LedgerRow): readonly Cell[] => [
  row.number ?? '',
  row.at / US_PER_MS,
  row.client,
  row.db ?? '',
  row.key,
  row.by,
  row.offset ?? '',
  row.on.join(' '),
  row.durableOn.join(' '),
  row.lost ?? '',
  row.lostAt === null ? '' : row.lostAt / US_PER_MS,
  row.sentAt === null ? '' : row.sentAt / US_PER_MS,
  row.failed ?? '',
];
