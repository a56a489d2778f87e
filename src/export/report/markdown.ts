// A report as Markdown for GitHub, which shows no picture that is part of the text. Source: GitHub Flavored Markdown.
// Boundary: every text from outside goes through `plain` or into a fence.
import type { Block, Document, Mark } from './document.ts';

/**
 * Escapes a text so that it is one line without any Markdown syntax. At its start, even `2026. 12. 24.` would
 * be a list.
 */
const plain = (text: string): string =>
  text
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .replaceAll(/[\\`*_[\]<>|~&#$]|^[-+=]|(?<=^\d+)[.)](?= |$)/g, String.raw`\$&`);

/** Wraps a text in a code fence that is longer than any in the text. */
function code(text: string): string {
  const longest = Math.max(2, ...[...text.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(longest + 1);
  const isOfRedis = /^[A-Z]+(?: |$)/.test(text);
  return `${fence}${isOfRedis ? '' : 'sh'}\n${text}\n${fence}`;
}

const cell = (content: string | Mark): string =>
  typeof content === 'string' ? plain(content) : `**${plain(content.text)}**`;

const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

function written(block: Block): string {
  switch (block.kind) {
    case 'heading':
      return `${'#'.repeat(block.level)} ${block.mark ? `${plain(block.mark.text)}: ` : ''}${plain(block.text)}`;
    case 'text':
      return `${block.label === '' ? '' : `**${plain(block.label)}:** `}${plain(block.text)}`;
    case 'code':
      return code(block.text);
    case 'table':
      return [
        block.head.map(plain),
        block.head.map(() => '---'),
        ...block.rows.map((cells) => cells.map(cell)),
      ]
        .map(row)
        .join('\n');
  }
}

export const markdownOf = ({ title, date, blocks }: Document): string =>
  `${[`# ${plain(title)}`, plain(date), ...blocks.map(written)].join('\n\n')}\n`;
