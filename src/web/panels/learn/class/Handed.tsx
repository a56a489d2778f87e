// Where a teacher pastes the links of a class, and sees what has become of each task. Address: ?class
import { useId, useMemo, useState } from 'react';
import type { ClassTexts } from '../../../../i18n';
import { linksIn } from '../../../../lessons/pasted';
import { cellsOf, columns, printTable } from '../../../../export/classTable';
import type { Row } from '../../../../lessons/verdict';
import { copy } from '../../../ui/clipboard';
import { DialogFrame } from '../../../ui/DialogFrame';
import { useVerdicts } from './judging';
import { useWords } from '../../../ui/words';

interface TableProps {
  readonly rows: readonly Row[];
  readonly texts: ClassTexts;
}

/** The number of a row opens its run in a tab of its own. */
function Table({ rows, texts }: TableProps) {
  return (
    <div className="handed-table" role="region" aria-label={texts.handed.title}>
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {texts.columns[column]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => {
            const cells = cellsOf(row, texts);
            const isReached = row.verdict.kind === 'judged' && row.verdict.reached === true;
            return (
              <tr key={row.row} data-goal={isReached ? 'reached' : 'open'}>
                <td>
                  {row.verdict.kind === 'refused' ? (
                    cells.row
                  ) : (
                    <a
                      href={`${location.pathname}#${row.link}`}
                      target="_blank"
                      rel="noreferrer"
                      aria-label={`${cells.row}: ${texts.handed.open}`}
                    >
                      {cells.row}
                    </a>
                  )}
                </td>
                {columns.slice(1).map((column) => (
                  <td key={column}>{cells[column]}</td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

function CopyTable({ rows, texts }: TableProps) {
  const [isCopied, setCopied] = useState(false);
  const copyAll = async () => setCopied(await copy(printTable(rows, texts, '\t')));
  return (
    <div className="handed-bar">
      <button type="button" onClick={() => void copyAll()}>
        {texts.handed.copy}
      </button>
      <p role="status">{isCopied && texts.handed.copied}</p>
    </div>
  );
}

/** Null for nothing; undefined for what is no pair of numbers. */
function numbersIn(text: string) {
  const [, first = '', last = ''] = /^(\d{1,9})\s*(?:\.\.|[-–~])\s*(\d{1,9})$/.exec(text.trim()) ?? [];
  if (text.trim() === '') return null;
  return last !== '' && Number(first) <= Number(last)
    ? { first: Number(first), last: Number(last) }
    : undefined;
}

function Judged({ texts }: { readonly texts: ClassTexts }) {
  const [text, setText] = useState('');
  const [rangeText, setRangeText] = useState('');
  const links = useMemo(() => linksIn(text), [text]);
  const numbers = useMemo(() => numbersIn(rangeText), [rangeText]);
  const { rows, hasFailed } = useVerdicts(links, numbers ?? null);
  const help = useId();
  const { handed } = texts;
  return (
    <div className="handed">
      <p>{handed.lead}</p>
      <label>
        {handed.links}
        <textarea
          rows={5}
          value={text}
          spellCheck={false}
          onChange={(event) => setText(event.target.value)}
        />
      </label>
      <div className="handed-bar">
        <label>
          {handed.numbers}
          <input
            size={10}
            autoComplete="off"
            value={rangeText}
            aria-describedby={help}
            aria-invalid={numbers === undefined}
            onChange={(event) => setRangeText(event.target.value)}
          />
        </label>
        <p id={help} className={numbers === undefined ? 'refused' : 'muted'}>
          {numbers === undefined ? handed.wrongNumbers : handed.numbersHelp}
        </p>
      </div>
      <p role="status">
        {hasFailed
          ? handed.failed
          : links.length > 0
            ? handed.progress(rows.length, links.length)
            : text.trim() !== '' && handed.none}
      </p>
      {rows.length > 0 && <Table rows={rows} texts={texts} />}
      {rows.length > 0 && <CopyTable rows={rows} texts={texts} />}
    </div>
  );
}

export function HandedDialog() {
  const texts = useWords().classTexts;
  return (
    <DialogFrame wide title={texts.handed.title}>
      <Judged texts={texts} />
    </DialogFrame>
  );
}
