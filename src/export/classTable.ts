// What a class has handed in, as a table: for the page, a spreadsheet and the command line. Boundary: words come from i18n.
import type { ClassTexts } from '../i18n';
import type { Row } from '../lessons/verdict';
import { toCsv } from '../runs/share/csv';

export const columns = ['row', 'beside', 'goal', 'predictions', 'actions', 'seed', 'remarks'] as const;
export type Cells = Readonly<Record<(typeof columns)[number], string>>;

export function cellsOf({ row, beside, verdict }: Row, texts: ClassTexts): Cells {
  const known = { row: String(row), beside };
  if (verdict.kind !== 'judged')
    return { ...known, goal: '', predictions: '', actions: '', seed: '', remarks: texts.unjudged(verdict) };
  const { goal, predictions, actions, seed, remarks } = verdict;
  const right = predictions.filter((one) => one === 'right').length;
  return {
    ...known,
    goal: texts.goal[goal],
    predictions: predictions.length > 0 ? texts.predictions(right, predictions.length) : '',
    actions: String(actions),
    seed: String(seed),
    remarks: remarks.map(texts.remark).join('; '),
  };
}

export function printTable(rows: readonly Row[], texts: ClassTexts, separator: '\t' | ','): string {
  const lines = [texts.columns, ...rows.map((row) => cellsOf(row, texts))];
  return toCsv(
    lines.map((cells) => columns.map((column) => cells[column])),
    { separator, lineEnd: '\n' },
  );
}
