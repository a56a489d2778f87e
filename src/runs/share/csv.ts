// Rows as text for a spreadsheet. Source: RFC 4180; OWASP's advice against formulas in CSV files.

export type Cell = string | number;

interface Dialect {
  /** Tabs are for the clipboard, where nothing is quoted. */
  readonly separator?: ',' | '\t';
  readonly lineEnd?: '\r\n' | '\n';
}

export const toCsv = (
  rows: readonly (readonly Cell[])[],
  { separator = ',', lineEnd = '\r\n' }: Dialect = {},
): string =>
  rows.map((cells) => cells.map((cell) => printCell(cell, separator)).join(separator) + lineEnd).join('');

/** A spreadsheet would run some texts as formulas. An apostrophe in front keeps them text. */
function printCell(cell: Cell, separator: string): string {
  if (typeof cell === 'number') return String(cell);
  const text = /^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell;
  if (separator === '\t') return text.replaceAll(/[\t\r\n]/g, ' ');
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
