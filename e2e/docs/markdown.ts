// Writes Markdown tables, and puts generated text into a page. Boundary: text only.

export const code = (text: string): string => `\`${text}\``;
export const codes = (texts: readonly string[]): string => texts.map(code).join(', ');
export const block = (text: string, language = 'text'): string => `\`\`\`${language}\n${text}\n\`\`\``;
export const paragraphs = (...texts: readonly string[]): string => texts.filter(Boolean).join('\n\n');

const row = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;

export const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [row(head), `|${'---|'.repeat(head.length)}`, ...rows.map(row)].join('\n');

/** Generated texts by the names of their regions. */
export type Regions = Readonly<Record<string, string>>;

const region = /(<!-- npm run docs: (\w+) -->)[^]*?(<!-- end -->)/g;

/** Replaces the text between `<!-- npm run docs: NAME -->` and `<!-- end -->`. The rest of a page is edited directly. */
export function fillRegions(page: string, regions: Regions): string {
  const found = [...page.matchAll(region)].map(([, , name = '']) => name).toSorted();
  const wanted = Object.keys(regions).toSorted();
  if (found.join() !== wanted.join())
    throw new Error(`expected the regions ${wanted.join(', ')}, found ${found.join(', ') || 'none'}`);
  return page.replace(region, (_, start: string, name: string, end: string) =>
    paragraphs(start, regions[name] ?? '', end),
  );
}

/** Object.entries that keeps the type of the keys. */
export const entries = <T extends object>(object: T) => Object.entries(object) as [keyof T, T[keyof T]][];

/** A table of names in code, each with its description. */
export const described = (head: readonly string[], texts: Readonly<Record<string, string>>): string =>
  table(
    head,
    Object.entries(texts).map(([name, text]) => [code(name), text]),
  );
