// The Keys section of a server's details: a paged, filterable table with each key's type, slot, TTL, size and
// the start of its value.
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { printable, quotable } from '../../../runs/rediscli/printable.ts';
import type { KeysPage, SeenKey } from '../../store/index.ts';
import { toBytes } from '../../../runs/transcript/bytes.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { ScrollRegion } from './ScrollRegion.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { Select } from '../../ui/controls/inputs.tsx';

interface TableProps {
  readonly rows: readonly SeenKey[];
  readonly slotted: boolean;
  readonly label: string;
}

function KeyRow({ row, slotted }: { readonly row: SeenKey; readonly slotted: boolean }) {
  const words = useWords();
  const { keys: texts, facts } = detailsTextsOf(words);
  const size = words.number(row.length);
  const { key, type, slot, ttl, value } = row;
  const ttlText = ttl === null ? texts.forever : ttl < 0 ? texts.over : words.length(ttl * 1000);
  return (
    <tbody className="details-key">
      <tr>
        <th scope="rowgroup">{printable(key)}</th>
        <td>{type}</td>
        {slotted && <td className="figure">{slot}</td>}
        <td>{ttlText}</td>
      </tr>
      <tr>
        <td className="details-value" colSpan={slotted ? 4 : 3}>
          {value === null
            ? texts.elements(size)
            : `${facts.bytes(size)} · "${quotable(value)}${value.length < row.length ? '…' : '"'}`}
        </td>
      </tr>
    </tbody>
  );
}

function KeyTable({ rows, slotted, label }: TableProps) {
  const { keys: texts } = detailsTextsOf(useWords());
  const columns = (['key', 'type', 'slot', 'ttl'] as const).filter((column) => slotted || column !== 'slot');
  return (
    <ScrollRegion className="details-table" label={label}>
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col" className={column === 'slot' ? 'figure' : undefined}>
                {texts.columns[column]}
              </th>
            ))}
          </tr>
        </thead>
        {rows.map((row) => (
          <KeyRow key={row.key} row={row} slotted={slotted} />
        ))}
      </table>
    </ScrollRegion>
  );
}

interface PaginationProps {
  readonly keysPage: KeysPage;
  readonly onPage: (page: number) => void;
}

function Pagination({ keysPage: { page, pages }, onPage }: PaginationProps) {
  const { keys: texts } = detailsTextsOf(useWords());
  return (
    <div className="control-row details-tools">
      <button
        type="button"
        className="icon"
        disabled={page === 0}
        aria-label={texts.before}
        onClick={() => onPage(page - 1)}
      >
        <ChevronLeft />
      </button>
      <span>{texts.page(page + 1, pages)}</span>
      <button
        type="button"
        className="icon"
        disabled={page + 1 === pages}
        aria-label={texts.next}
        onClick={() => onPage(page + 1)}
      >
        <ChevronRight />
      </button>
    </div>
  );
}

export function KeysSection({ name, slotted }: { readonly name: string; readonly slotted: boolean }) {
  const words = useWords();
  const { keys: texts } = detailsTextsOf(words);
  const [match, setMatch] = useState('*');
  const [page, setPage] = useState(0);
  const [db, setDb] = useState(0);
  const keysPage = useQuery({ kind: 'keys', name, db, match: toBytes(match), page });
  const databases = [...new Set([0, db, ...(keysPage?.databases ?? [])])].sort((a, b) => a - b);
  const changePattern = (pattern: string) => {
    setMatch(pattern);
    setPage(0);
  };
  return (
    <>
      <div className="control-row details-tools">
        <label>
          {texts.match}{' '}
          <input value={match} size={10} onChange={(event) => changePattern(event.target.value)} />
        </label>
        {databases.length > 1 && (
          <label>
            {texts.database}{' '}
            <Select options={databases.map((each) => [each, `${each}`])} value={db} onChange={setDb} />
          </label>
        )}
        {keysPage && <span>{texts.count(words.number(keysPage.count))}</span>}
      </div>
      {keysPage?.count === 0 && <p className="muted">{texts.none}</p>}
      {keysPage && keysPage.count > 0 && (
        <KeyTable rows={keysPage.rows} slotted={slotted} label={`${name} ${texts.match} ${match}`} />
      )}
      {keysPage && keysPage.pages > 1 && <Pagination keysPage={keysPage} onPage={setPage} />}
    </>
  );
}
