// `hashslot check`: the links that a class has handed in, a row for each; who is missing; how each question went.
// Boundary: files and streams only; src/lessons finds the links and judges the runs, as it does for the page.
import { basename } from 'node:path';
import {
  cellsOf,
  fixedColumns,
  isUnclear,
  linesOf,
  missingCells,
  printTable,
  questionTable,
  tableOf,
  titleOf,
} from '../class/classTable.ts';
import type { Table } from '../class/classTable.ts';
import { classTexts as texts } from '../../i18n/en/class.ts';
import { readStudents } from '../class/classList.ts';
import { builtInLessons } from '../builtIn.ts';
import { versionsOf } from '../versions.ts';
import type { Lesson } from '../lesson.ts';
import { ownLessonsIn } from '../class/ownLessons.ts';
import { readList } from '../class/pasted.ts';
import { engineOver } from '../play/replay.ts';
import { missingIn } from '../class/roster.ts';
import type { Student } from '../class/roster.ts';
import { rubricOf } from '../rubric.ts';
import { lessonTitle, tally } from '../class/tally.ts';
import type { LessonTally } from '../class/tally.ts';
import { judge } from '../class/verdict.ts';
import type { Course, Row } from '../class/verdict.ts';
import { isRefusal } from '../../runs/share/refusal.ts';
import { describeMistake, isMistake, isNotText, readText } from '../../runs/transcript/index.ts';
import { createMainThreadEngine } from '../../worker/page/mainThreadEngine.ts';
import { encodingNamed } from '../../node/cli/encoding.ts';
import { textIn } from '../../node/cli/input.ts';
import type { Input } from '../../node/cli/input.ts';
import { parseRange, UsageError } from '../../node/cli/options.ts';
import type { Arguments } from '../../node/cli/options.ts';
import { warnIgnored } from '../../node/cli/output.ts';

/**
 * How long the engine may compute at a time. Nothing is drawn meanwhile, so a run may be replayed in one go.
 */
const SLICE_MS = 60_000;

export async function check(args: Arguments): Promise<number> {
  const { flags, values } = args;
  const [isJson, isCsv, isSummary] = ['json', 'csv', 'summary'].map((flag) => flags.has(flag));
  if (isJson && isCsv) throw new UsageError('--json and --csv cannot be used together');
  const input = values.get('numbers');
  const numbers = input === undefined ? null : parseRange('numbers', input);
  const { name, text, students, builtIn, ...lessons } = await readFiles(args);
  const { links, unlinked } = readList(text);
  if (links.length === 0) throw new UsageError(`${name}: expected links to runs, as https://…#d1:…`);
  const course = { engine: engineOver(createMainThreadEngine(SLICE_MS)), ...lessons, numbers, students };
  const rows: Row[] = [];
  for await (const row of judge(links, course)) {
    rows.push(row);
    if (isJson && !isSummary) process.stdout.write(`${JSON.stringify(row)}\n`);
  }
  const handed = linesOf(rows, texts, students, (verdict) => lessonTitle(verdict, course.own, builtIn));
  const missing = missingCells(rows, unlinked, course, texts);
  const tallies = tally(rows, course, builtIn);
  if (isJson && isSummary)
    process.stdout.write(
      `${JSON.stringify({ missing: missingIn(rows, course), unlinked, lessons: tallies })}\n`,
    );
  else if (isJson || (isCsv && !isSummary)) {
    // Programs count on one row for each link.
    if (isCsv)
      process.stdout.write(
        printTable(
          tableOf(
            rows.map((row) => cellsOf(row, texts, students)),
            texts,
            fixedColumns,
          ),
          ',',
        ),
      );
    for (const { beside, remarks } of missing) warn(name, `${beside}: ${remarks}`);
  } else {
    const print = isCsv ? (table: Table) => printTable(table, ',') : aligned;
    const lines = isSummary ? missing : [...handed, ...missing];
    const first = lines.length > 0 ? [print(tableOf(lines, texts))] : [];
    process.stdout.write([...first, ...printQuestions(tallies, print)].join('\n'));
  }
  if (isUnclear(rows, course)) warn(name, texts.handed.unclear);
  return 0;
}

const warn = (name: string, message: string): void => void process.stderr.write(`${name}: ${message}\n`);

const printQuestions = (
  tallies: readonly LessonTally[],
  print: (table: Table) => string,
): readonly string[] =>
  tallies.map((each) => print([[titleOf(each, tallies, texts)]]) + print(questionTable(each, texts)));

/**
 * Reads the links, the class list and the lessons. They come from different programs, so --encoding applies
 * only to files that need it.
 */
async function readFiles(args: Arguments) {
  const { files, values, lists } = args;
  const encoding = values.get('encoding');
  const names = values.get('names');
  let isUnicode = true;
  const read = (file: string): Input =>
    textIn(file, undefined, (bytes) => {
      const text = readText(bytes);
      if (!isNotText(text)) return text;
      isUnicode = false;
      return readText(bytes, encodingNamed(encoding));
    });
  const students = names === undefined ? [] : studentsIn(read(names));
  const lessons = await lessonsIn(lists.get('lesson') ?? [], read);
  const { name, text } = read(files[0] ?? '-');
  if (isUnicode) warnIgnored(args, ['encoding'], 'the files are UTF-8 or UTF-16');
  return { name, text, students, ...lessons };
}

function studentsIn({ name, text }: Input): readonly Student[] {
  const students = readStudents(text);
  if (students.length === 0) throw new UsageError(`${name}: expected one student a line, as 12 Ada Lovelace`);
  return students;
}

interface Lessons extends Pick<Course, 'versionsOf' | 'own'> {
  readonly builtIn: ReadonlyMap<string, Lesson>;
}

/**
 * Returns the lessons to mark by: those in the files, or else the built-in ones. Links name them by their
 * file, or by their fingerprint.
 */
async function lessonsIn(files: readonly string[], read: (file: string) => Input): Promise<Lessons> {
  if (files.length === 0) return { versionsOf, builtIn: builtInLessons('en') };
  const named: (readonly [string, Lesson])[] = [];
  for (const file of files) {
    const { name, text } = /#l\d+:/.test(file) ? { name: '--lesson', text: file } : read(file);
    const found = await ownLessonsIn(text);
    if (isMistake(found)) throw new UsageError(`${name}: ${describeMistake(found)}`);
    if (isRefusal(found))
      throw new UsageError(`${name}: ${texts.unjudged({ kind: 'refused', refusal: found })}`);
    named.push(...found.map(({ lesson }) => [basename(name).replace(/\.[^.]*$/, ''), lesson] as const));
  }
  return {
    versionsOf: (wanted) => named.flatMap(([name, lesson]) => (name === wanted ? [rubricOf(lesson)] : [])),
    own: named.map(([, lesson]) => lesson),
    builtIn: new Map(named),
  };
}

function aligned(table: Table): string {
  const widths = (table[0] ?? []).map((_, i) => Math.max(...table.map((cells) => widthOf(cells[i] ?? ''))));
  const lines = table.map((cells) => cells.map((cell, i) => padded(cell, widths[i] ?? 0)).join('  '));
  return lines.map((line) => `${line.trimEnd()}\n`).join('');
}

/** Returns a text's width in terminal columns. Korean letters take two. */
const widthOf = (text: string): number =>
  text.length + (text.match(/[ᄀ-ᅟ⺀-꓏가-힣豈-﫿︰-﹏＀-｠]/g)?.length ?? 0);
const padded = (text: string, width: number): string => text + ' '.repeat(width - widthOf(text));
