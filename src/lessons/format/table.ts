// Reads the table of a tour's card. Source: docs/reference/lessons.md. Boundary: cells stay Markdown.

type Row = readonly string[];

const cellsOf = (line: string): Row =>
  line
    .trim()
    .replaceAll(/^\||\|$/g, '')
    .split('|')
    .map((cell) => cell.trim());

const isRule = (cells: Row): boolean => cells.length > 0 && cells.every((cell) => /^:?-+:?$/.test(cell));

/** Parses a Markdown table into its head and rows. Returns null if the paragraph is not one. */
export function tableIn(paragraph: string): { readonly head: Row; readonly rows: readonly Row[] } | null {
  const [head = [], rule = [], ...rows] = paragraph.split('\n').map(cellsOf);
  return paragraph.startsWith('|') && isRule(rule) ? { head, rows } : null;
}
