// What a class has handed in, who is missing and how each question went, as tables: for the page, a spreadsheet and the command line.
// Boundary: words come from i18n.
import type { ClassTexts } from '../../i18n/index.ts';
import type { LineWithoutLink } from './owners.ts';
import { matchOf, missingIn } from './roster.ts';
import type { Roster, Student } from './roster.ts';
import type { LessonTally } from './tally.ts';
import type { JudgedWork } from './marks.ts';
import type { Row } from './verdict.ts';
import { toCsv } from '../../runs/csv/csv.ts';

const allColumns = ['row', 'beside', 'lesson', 'goal', 'predictions', 'actions', 'seed', 'remarks'] as const;
export type Column = (typeof allColumns)[number];
/** The columns that every table has. Programs read them from `check --csv`. */
export const fixedColumns = allColumns.filter((column) => column !== 'lesson');
export type Cells = Readonly<Record<Column, string>>;
/** A table as rows of text cells. The first row has the headings. */
export type Table = readonly (readonly string[])[];

const empty: Cells = {
  row: '',
  beside: '',
  lesson: '',
  goal: '',
  predictions: '',
  actions: '',
  seed: '',
  remarks: '',
};

/** Returns the columns to show. The lesson gets one only if the rows differ in it. */
export const columnsOf = (lines: readonly Cells[]): readonly Column[] =>
  new Set(lines.map(({ lesson }) => lesson).filter(Boolean)).size > 1 ? allColumns : fixedColumns;

export function cellsOf(row: Row, texts: ClassTexts, students: readonly Student[] = []): Cells {
  const { verdict, number } = row;
  const match = matchOf(row, students);
  const beside = row.beside || (match.kind === 'found' ? match.student.name : '');
  const known = { ...empty, row: String(row.row), beside, seed: String(number ?? '') };
  const owner = ownerRemarks(row, texts, students);
  if (verdict.kind !== 'judged') return { ...known, remarks: [...owner, texts.unjudged(verdict)].join('; ') };
  const { goal, predictions, actions, seed, remarks } = verdict;
  const right = predictions.filter((one) => one === 'right').length;
  return {
    ...known,
    goal: texts.goal[goal],
    predictions: predictions.length > 0 ? texts.predictions(right, predictions.length) : '',
    actions: String(actions),
    seed: row.by === undefined ? String(seed) : known.seed,
    remarks: [...owner, ...remarks.map((remark) => texts.remark(remark, verdict.lesson))].join('; '),
  };
}

/**
 * Returns the cells of each handed-in row. Remarks that a link is for another lesson than the others, or than
 * the student's earlier one, are left out when the lesson column shows that.
 */
export function linesOf(
  rows: readonly Row[],
  texts: ClassTexts,
  students: readonly Student[] | undefined,
  lessonTitle: (verdict: JudgedWork) => string,
): readonly Cells[] {
  const titles = rows.map(({ verdict }) => (verdict.kind === 'judged' ? lessonTitle(verdict) : ''));
  const isMixed = new Set(titles.filter(Boolean)).size > 1;
  return rows.map((row, i) => {
    const { verdict } = row;
    const lesson = titles[i] ?? '';
    if (verdict.kind !== 'judged') return cellsOf(row, texts, students);
    const remarks = verdict.remarks.filter((remark) =>
      remark.kind === 'again' ? titles[remark.row - 1] === lesson : !isMixed || remark.kind !== 'otherTask',
    );
    return { ...cellsOf({ ...row, verdict: { ...verdict, remarks } }, texts, students), lesson };
  });
}

function ownerRemarks(row: Row, { owner }: ClassTexts, students: readonly Student[]): readonly string[] {
  const match = matchOf(row, students);
  switch (match.kind) {
    case 'found':
      if (match.by !== 'number') return [];
      return [row.beside ? owner.byNumber(match.student.name) : owner.namedByNumber];
    case 'mixed':
      return [owner.otherNumber(match.other.name)];
    case 'several':
      return [owner.several(match.students.map(({ name }) => name))];
    case 'none':
      return row.near ? [owner.unclear(row.near)] : students.length > 0 ? [owner.notListed] : [];
  }
}

/** Whether the layout of the list leaves a link without its student. */
export const isUnclear = (rows: readonly Row[], { students = [] }: Roster): boolean =>
  rows.some((row) => row.near && matchOf(row, students).kind === 'none');

/** A row for each listed student and each run of numbers without a link, and for each line of the list that has none. */
export function missingCells(
  rows: readonly Row[],
  unlinked: readonly LineWithoutLink[],
  roster: Roster,
  { owner }: ClassTexts,
): readonly Cells[] {
  const { students: listed = [] } = roster;
  const { students, numbers } = missingIn(rows, roster);
  const remarkIf = (isOpen: boolean) => (isOpen ? owner.maybeMissing : owner.missing);
  const byName = remarkIf(rows.some((row) => !('student' in matchOf(row, listed))));
  const byNumber = remarkIf(rows.some(({ number }) => number === null));
  const unlisted = unlinked.filter(
    ({ text }) => matchOf({ beside: text, number: null }, listed).kind === 'none',
  );
  return [
    ...students.map(({ name, number }) => ({ beside: name, seed: String(number ?? ''), remarks: byName })),
    ...unlisted.map(({ line, text }) => ({ beside: text, remarks: owner.unlinked(line) })),
    ...numbers
      .map(({ first, last }) => (first === last ? `${first}` : `${first}–${last}`))
      .map((range) => ({ beside: owner.numbers(range), seed: range, remarks: byNumber })),
  ].map((cells) => ({ ...empty, ...cells }));
}

export const tableOf = (lines: readonly Cells[], texts: ClassTexts, columns = columnsOf(lines)): Table =>
  [texts.columns, ...lines].map((cells) => columns.map((column) => cells[column]));

export const titleOf = (
  { title, version }: LessonTally,
  all: readonly LessonTally[],
  texts: ClassTexts,
): string =>
  all.filter((other) => other.title === title).length > 1 ? texts.tally.ofVersion(title, version) : title;

export function questionTable({ students, questions }: LessonTally, { tally }: ClassTexts): Table {
  const lines = questions.map(({ question, right, unanswered, mostWrong, mostWrongCount }) => [
    question,
    tally.rightOf(right, students),
    String(unanswered),
    mostWrong.map((answer) => tally.chosen(answer, mostWrongCount)).join('; '),
  ]);
  return [[tally.question, tally.right, tally.unanswered, tally.mostWrong], ...lines];
}

export const printTable = (table: Table, separator: '\t' | ','): string =>
  toCsv(table, { separator, lineEnd: '\n' });
