// What a class has handed in, as a table: for the page, a spreadsheet and the command line. Boundary: words come from i18n.
import type { ClassTexts } from '../i18n';
import type { Row } from '../lessons/verdict';

export const columns = ['row', 'beside', 'goal', 'predictions', 'actions', 'seed', 'remarks'] as const;
export type Cells = Readonly<Record<(typeof columns)[number], string>>;

export function cellsOf({ row, beside, verdict }: Row, texts: ClassTexts): Cells {
  const known = { row: String(row), beside };
  if (verdict.kind !== 'judged')
    return { ...known, goal: '', predictions: '', actions: '', seed: '', remarks: texts.unjudged(verdict) };
  const { reached, predictions, actions, seed, remarks } = verdict;
  const right = predictions.filter((one) => one === 'right').length;
  return {
    ...known,
    goal: texts.goal[reached === null ? 'none' : reached ? 'reached' : 'missed'],
    predictions: predictions.length > 0 ? texts.predictions(right, predictions.length) : '',
    actions: String(actions),
    seed: String(seed),
    remarks: remarks.map(texts.remark).join('; '),
  };
}

/** Spreadsheets take such a text as cells. A name that looks like a formula stays a name. */
export const printTable = (rows: readonly Row[], texts: ClassTexts, separator: '\t' | ','): string =>
  [texts.columns, ...rows.map((row) => cellsOf(row, texts))]
    .map((cells) => columns.map((column) => printCell(cells[column], separator)).join(separator))
    .map((line) => `${line}\n`)
    .join('');

function printCell(text: string, separator: string): string {
  const plain = /^[=+@-]/.test(text) ? `'${text}` : text;
  if (separator === '\t') return plain.replaceAll('\t', ' ');
  return /[",\n]/.test(plain) ? `"${plain.replaceAll('"', '""')}"` : plain;
}
