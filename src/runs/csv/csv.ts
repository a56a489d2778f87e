// Rows as text for a spreadsheet, both ways. Source: RFC 4180; OWASP's advice against formulas in CSV files.

export type Cell = string | number;

interface Dialect {
  /** The separator of cells. Tabs are for the clipboard, where nothing is quoted. */
  readonly separator?: ',' | '\t';
  readonly lineEnd?: '\r\n' | '\n';
}

export const toCsv = (
  rows: readonly (readonly Cell[])[],
  { separator = ',', lineEnd = '\r\n' }: Dialect = {},
): string =>
  rows.map((cells) => cells.map((cell) => printCell(cell, separator)).join(separator) + lineEnd).join('');

/** Formats one cell. A text that a spreadsheet would run as a formula gets an apostrophe in front. */
function printCell(cell: Cell, separator: string): string {
  if (typeof cell === 'number') return String(cell);
  const text = /^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell;
  if (separator === '\t') return text.replaceAll(/[\t\r\n]/g, ' ');
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Parses CSV into rows of trimmed cells. A quote that does not end a cell is text. Lines end with LF. */
export function fromCsv(text: string, separator: string): string[][] {
  const cell = new RegExp(
    `(?: *"([^"]*(?:""[^"]*){0,99})" *|([^${separator}\\n]*))([${separator}\\n]|$)`,
    'g',
  );
  const rows: string[][] = [[]];
  for (const [, quoted, plain = '', end] of text.matchAll(cell)) {
    rows.at(-1)?.push((quoted?.replaceAll('""', '"') ?? plain).trim());
    if (end === '') break;
    if (end === '\n') rows.push([]);
  }
  return rows;
}
