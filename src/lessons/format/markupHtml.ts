// The prose of a lesson as HTML, for pages that the build writes.
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { parseBlocks, parseLines } from './markdown.ts';
import type { Links, Markup } from './markup.ts';

function htmlOf(node: Markup): string {
  if (typeof node === 'string') return escapeHtml(node);
  const { tag, attributes, children } = node;
  const pairs = Object.entries(attributes).map(([name, value]) => ` ${name}="${escapeHtml(String(value))}"`);
  return tag === 'br' ? '<br />' : `<${tag}${pairs.join('')}>${children.map(htmlOf).join('')}</${tag}>`;
}

export const blocksHtml = (texts: readonly string[], links: Links): string =>
  parseBlocks(texts, links).map(htmlOf).join('\n');
export const lineHtml = (text: string, links: Links): string =>
  parseLines([text], links).flat().map(htmlOf).join('');
