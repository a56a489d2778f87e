// Reads the students of a class from a typed list, or from a table that a school or a learning platform has exported.
// Source: docs/class.md. Boundary: columns.ts knows the headings, and roster.ts matches students with links.
import { fromCsv } from '../../runs/csv/csv.ts';
import { linesOf } from '../../runs/transcript/index.ts';
import { firstEntry, nameWordsIn, wordsOf } from './beside.ts';
import { columnOf } from './columns.ts';
import type { Column } from './columns.ts';
import type { Student } from './roster.ts';

export function readStudents(text: string): readonly Student[] {
  const lines = linesOf(text.normalize('NFKC')).filter((line) => line.trim() && !line.startsWith('```'));
  const headings = headingsIn(lines);
  if (headings?.filled === 1) return studentsInLines(lines.slice(headings.row + 1));
  const students = headings ? studentsInTable(lines, headings) : [];
  // Without headings, a role such as "Student" after each name looks like one.
  const isTable = students.length > 0 || (headings?.columns[0] && lines.at(-1)?.includes(headings.separator));
  return isTable ? students : studentsInLines(lines.slice(firstEntry(lines)));
}

/** Reads one student from each line, or several from a single line with commas. */
function studentsInLines(lines: readonly string[]): readonly Student[] {
  const cells = lines.length === 1 ? (lines[0] ?? '').split(/[,;]/) : [];
  const isOneLine = cells.length > 0 && cells.every((cell) => nameWordsIn(cell).length > 0);
  return (isOneLine ? cells : lines).flatMap((line) => studentIn(line) ?? []);
}

const MAIL_ADDRESS = /(?<![^\s,;])[^\s,;@]+@[^\s,;]+/;
const NUMBER = /(?<![\p{L}\d@.-])(\d{1,10})(?:번|\.0+|[.)])?(?![\p{L}\d@-])/gu;
/** Whether a number is so long that it is a student ID, not a position on a list. */
const isId = (number: number): boolean => number >= 10_000;

const numbersIn = (text = ''): number[] => [...text.matchAll(NUMBER)].map(([, digits]) => Number(digits));

/**
 * Reads a student's name and number from a line. With two numbers, either may be the one that was given out,
 * so neither is taken.
 */
function studentIn(whole: string): Student | null {
  const line = whole.replace(MAIL_ADDRESS, ' ');
  const numbers = numbersIn(line);
  const [number = null, other] = numbers.filter((one) => !isId(one));
  const cells = wordsOf(other === undefined ? line.replaceAll(NUMBER, ' ') : line).split(', ');
  const plain = cells.filter((cell) => !/\d/.test(cell)); // not a class such as 10B
  const name = (plain.length > 0 && nameWordsIn(plain.join()).length > 0 ? plain : cells).join(', ');
  if (nameWordsIn(name).length === 0) return null;
  return { name, number: other === undefined ? number : null, id: numbers.find(isId) };
}

/** The possible separators of columns. Runs of spaces are those of a table that was copied from a page. */
const separators = ['\t', ';', ',', '|', '  '];
const MAX_TITLE_ROWS = 50;

const hasNames = (columns: readonly (Column | null)[]): boolean =>
  columns.some((column) => column === 'name' || column === 'first' || column === 'last');

interface Headings {
  readonly separator: string;
  readonly row: number;
  readonly columns: readonly (Column | null)[];
  /** How many cells of the heading row are not empty. */
  readonly filled: number;
}

/** The row with the most known headings, under the separator that gives it most cells. */
function headingsIn(lines: readonly string[]): Headings | undefined {
  const candidates = separators.flatMap((separator) =>
    rowsOf(lines.slice(0, MAX_TITLE_ROWS), separator).flatMap((cells, row) => {
      const columns = cells.map(columnOf);
      const known = columns.filter(Boolean).length;
      const filled = cells.filter(Boolean).length;
      return hasNames(columns) ? { separator, row, columns, known, filled } : [];
    }),
  );
  return candidates.toSorted((a, b) => b.known - a.known || b.filled - a.filled)[0];
}

const rowsOf = (lines: readonly string[], separator: string): readonly (readonly string[])[] =>
  separator === '  ' ? lines.map((line) => line.trim().split(/ {2,}/)) : fromCsv(lines.join('\n'), separator);

/** Matches rows that are not students: sums, and the rows that Canvas adds to its grade book. */
const NO_STUDENT =
  /^(?:points possible|student, test|test student|(?:totals?|count|average|합계|총계|계|총원|총 ?인원|총|평균)(?![ ]?\p{L}).*|\d+ ?(?:students|명))$/iu;
const STAFF = /teacher|instructor|professor|assistant|observer|designer|^ta\b|교수|교사|강사|조교/i;

/** Parses a cell as a list of one whole number, or none. Spreadsheets write 1 also as 1.0 or 1E+00. */
const numberCell = (cell = ''): number[] =>
  [Number(cell.replace(/^['#]|[번.]$/g, '') || NaN)].filter(
    (number) => Number.isSafeInteger(number) && number >= 0,
  );

function studentsInTable(
  lines: readonly string[],
  { separator, row, columns }: Headings,
): readonly Student[] {
  return rowsOf(lines, separator)
    .slice(row + 1)
    .flatMap((cells) => {
      const cell = (column: Column): string | undefined => cells[columns.indexOf(column)];
      const name = nameIn(cell);
      const isHeading = columns.every((column, i) => !column || column === columnOf(cells[i] ?? ''));
      const student = isHeading || NO_STUDENT.test(name) ? null : studentIn(name);
      if (!student || STAFF.test(cell('role') ?? '')) return [];
      // Beside student IDs, a serial number only counts the rows.
      const numbers = numberCell(cell('number') ?? (columns.includes('id') ? '' : cell('serial')));
      const [own] = numberCell(cell('studentNumber'));
      const [number = own !== undefined && own < 1000 ? own : student.number] = [
        ...numberCell(cell('seed')),
        ...numbers.filter((one) => !isId(one)),
      ];
      const id = [...numberCell(cell('id')), ...numbers, own ?? 0].find(isId) ?? student.id;
      return { name: student.name, number, id };
    });
}

/**
 * Returns a row's full name. Beside a column for one half of it, "Name" and "이름" are the other half, unless
 * they have both.
 */
function nameIn(cell: (column: Column) => string | undefined): string {
  const [whole = '', given, family] = [cell('name'), cell('first'), cell('last')];
  if (given === undefined && family === undefined) return whole;
  const first = given ?? whole;
  const last = family ?? whole;
  const isKorean = /^[가-힣]+$/.test(first + last);
  const half = given ?? family ?? '';
  const isWhole = isKorean ? whole.length > 2 && whole.includes(half) : whole.split(/[ ,]+/).includes(half);
  if (isWhole && (given === undefined || family === undefined)) return whole;
  return isKorean ? last + first : `${first} ${last}`.trim() || whole;
}
