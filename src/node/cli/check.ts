// `hashslot check`: the links that a class has handed in, a row for each. Boundary: files and streams only; src/lessons finds the
// links and judges the runs, as it does for the page.
import { basename } from 'node:path';
import { classTexts as texts } from '../../i18n/en/class';
import { OWN } from '../../lessons/handedIn';
import { versionsOf } from '../../lessons/known';
import { rubricOf } from '../../lessons/rubric';
import { parseLesson } from '../../lessons/parse';
import { linksIn } from '../../lessons/pasted';
import { engineOver } from '../../lessons/replay';
import { cellsOf, columns, printTable } from '../../export/classTable';
import type { Cells } from '../../export/classTable';
import { judge } from '../../lessons/verdict';
import type { Course, Row } from '../../lessons/verdict';
import { describeMistake, isMistake } from '../../runs/transcript';
import { createOnPage } from '../../worker/onPage';
import { textIn } from './input';
import { parseRange, UsageError } from './options';
import type { Arguments } from './options';

/** Nothing is drawn meanwhile, so a run may be replayed in one go. */
const SLICE_MS = 60_000;

export async function check({ files: [file = '-'], flags, values }: Arguments): Promise<number> {
  if (flags.has('json') && flags.has('csv')) throw new UsageError('--json and --csv cannot be used together');
  const input = values.get('numbers');
  const numbers = input === undefined ? null : parseRange('numbers', input);
  const versions = lessonsIn(values.get('lesson'));
  const { name, text } = textIn(file, values.get('encoding'));
  const links = linksIn(text);
  if (links.length === 0) throw new UsageError(`${name}: expected links to runs, as https://…#d1:…`);
  const engine = engineOver(createOnPage(SLICE_MS));
  const rows: Row[] = [];
  for await (const row of judge(links, { engine, versionsOf: versions, numbers })) {
    rows.push(row);
    if (flags.has('json')) process.stdout.write(`${JSON.stringify(row)}\n`);
  }
  if (flags.has('csv')) process.stdout.write(printTable(rows, texts, ','));
  else if (!flags.has('json')) process.stdout.write(aligned(rows));
  return 0;
}

/** A lesson from a file replaces the built-in ones. Links name it by its file, or not at all. */
function lessonsIn(file: string | undefined): Course['versionsOf'] {
  if (file === undefined) return versionsOf;
  const { name, text } = textIn(file);
  const lesson = parseLesson(text);
  if (isMistake(lesson)) throw new UsageError(`${name}: ${describeMistake(lesson)}`);
  const names = [OWN, basename(file).replace(/\.[^.]*$/, '')];
  return (wanted) => (names.includes(wanted) ? [rubricOf(lesson)] : []);
}

function aligned(rows: readonly Row[]): string {
  const lines: readonly Cells[] = [texts.columns, ...rows.map((row) => cellsOf(row, texts))];
  const widths = columns.map((column) => Math.max(...lines.map((cells) => widthOf(cells[column]))));
  return lines
    .map((cells) =>
      columns
        .map((column, i) => padded(cells[column], widths[i] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .map((line) => `${line}\n`)
    .join('');
}

/** Korean letters are two columns wide. */
const widthOf = (text: string): number =>
  text.length + (text.match(/[ᄀ-ᅟ⺀-꓏가-힣豈-﫿︰-﹏＀-｠]/g)?.length ?? 0);
const padded = (text: string, width: number): string => text + ' '.repeat(width - widthOf(text));
