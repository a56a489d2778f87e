// The result tables of a class: a row for each handed-in link and each missing student, and the answers to
// each question.
import { useMemo, useState } from 'react';
import {
  columnsOf,
  isUnclear,
  linesOf,
  missingCells,
  printTable,
  questionTable,
  tableOf,
  titleOf,
} from '../../class/classTable.ts';
import type { Cells, Column, Table } from '../../class/classTable.ts';
import { loadedLessons } from '../../lazyLessons.ts';
import { versionsOf } from '../../versions.ts';
import type { Lesson } from '../../lesson.ts';
import type { PastedList } from '../../class/pasted.ts';
import type { Roster } from '../../class/roster.ts';
import { lessonTitle, tally } from '../../class/tally.ts';
import { checkNumber } from '../../class/verdict.ts';
import type { JudgedWork } from '../../class/marks.ts';
import type { Row } from '../../class/verdict.ts';
import { copyToClipboard } from '../../../web/ui/browser/clipboard.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { classTextsOf } from '../../../i18n/lazy/class.ts';
import { TableHead } from '../../../web/ui/controls/TableHead.tsx';

interface ResultRowProps {
  readonly cells: Cells;
  readonly columns: readonly Column[];
  readonly row: Row | undefined;
}

/**
 * One row of the results. Its number links to the student's run, in a new tab. A missing student has no
 * `row`.
 */
function ResultRow({ cells, columns, row }: ResultRowProps) {
  const { open } = classTextsOf(useWords()).handed;
  const isReached = row?.verdict.kind === 'judged' && row.verdict.reached === true;
  return (
    <tr data-goal={row ? (isReached ? 'reached' : 'open') : 'missing'}>
      <td>
        {!row || row.verdict.kind === 'refused' ? (
          cells.row
        ) : (
          <a
            href={`${location.pathname}#${row.link}`}
            target="_blank"
            rel="noreferrer"
            aria-label={`${cells.row}: ${open}`}
          >
            {cells.row}
          </a>
        )}
      </td>
      {columns.slice(1).map((column) => (
        <td key={column} data-column={column}>
          {cells[column]}
        </td>
      ))}
    </tr>
  );
}

function QuestionTallyTable({
  title,
  table: [names = [], ...lines],
}: {
  readonly title: string;
  readonly table: Table;
}) {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- on a phone it scrolls, also by keyboard
    <div className="handed-table handed-questions" role="region" aria-label={title} tabIndex={0}>
      <table>
        <caption>{title}</caption>
        <TableHead names={names} />
        <tbody>
          {lines.map((cells, i) => (
            <tr key={i}>
              {cells.map((cell, j) => (
                <td key={j}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function CopyTableButton({ table }: { readonly table: Table }) {
  const { handed } = classTextsOf(useWords());
  const [copied, setCopied] = useState<string | null>(null);
  const text = printTable(table, '\t');
  const copyAll = async () => setCopied((await copyToClipboard(text)) ? text : null);
  return (
    <div className="control-row handed-bar">
      <button type="button" onClick={() => void copyAll()}>
        {handed.copy}
      </button>
      <p role="status">{copied === text && handed.copied}</p>
    </div>
  );
}

interface Props {
  readonly rows: readonly Row[];
  readonly list: PastedList;
  readonly roster: Roster;
  readonly own: readonly Lesson[];
}

/** The result tables. Missing students and the tallies of the questions appear once all links are checked. */
export function ClassResults({ rows, list, roster, own }: Props) {
  const { language } = useWords();
  const texts = classTextsOf(useWords());
  const isDone = rows.length === list.links.length;
  const titled = (verdict: JudgedWork) => lessonTitle(verdict, own, loadedLessons(language));
  const lines = [
    ...linesOf(
      rows.map((row) => checkNumber(row, roster)),
      texts,
      roster.students,
      titled,
    ),
    ...(isDone ? missingCells(rows, list.unlinked, roster, texts) : []),
  ];
  const columns = columnsOf(lines);
  const tallies = useMemo(
    () => (isDone ? tally(rows, { versionsOf, own }, loadedLessons(language)) : []),
    [isDone, rows, own, language],
  );
  return (
    <>
      {isUnclear(rows, roster) && (
        <p className="refused" role="alert">
          {texts.handed.unclear}
        </p>
      )}
      <div className="handed-table handed-rows" role="region" aria-label={texts.handed.title}>
        <table>
          <TableHead names={columns.map((column) => texts.columns[column])} />
          <tbody>
            {lines.map((cells, i) => (
              <ResultRow key={i} cells={cells} columns={columns} row={rows[i]} />
            ))}
          </tbody>
        </table>
      </div>
      <CopyTableButton table={tableOf(lines, texts)} />
      {tallies.map((each, i) => (
        <QuestionTallyTable
          key={i}
          title={titleOf(each, tallies, texts)}
          table={questionTable(each, texts)}
        />
      ))}
    </>
  );
}
