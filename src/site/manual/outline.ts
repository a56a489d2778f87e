// Extracts the structure of a rendered page from its tokens: headings, passages for the search, and the
// navigation in the contents page. Pure.
import type { Token } from 'markdown-it';
import { tokenText } from './markdown.ts';
import type { RenderedPage } from './markdown.ts';
import { isManualPage, languageOfPath, manualPath } from './paths.ts';
import { tasksAt } from '../../search/searchPhrases.ts';
import type { Passage } from '../search/search.ts';

export interface Heading {
  readonly tag: string;
  readonly id: string;
  readonly text: string;
}

export interface NavigationEntry {
  readonly source: string;
  readonly title: string;
}

export interface NavigationGroup {
  readonly title: string;
  readonly entries: NavigationEntry[];
}

const idOf = (token: Token): string => String(token.attrGet('id') ?? '');

export const headingsOf = ({ tokens }: RenderedPage): Heading[] =>
  tokens.flatMap((token, index) =>
    token.type === 'heading_open'
      ? { tag: token.tag, id: idOf(token), text: tokenText(tokens[index + 1]) }
      : [],
  );

export const titleOf = (page: RenderedPage): string => headingsOf(page)[0]?.text ?? page.source;

export const summaryOf = ({ tokens }: RenderedPage): string =>
  tokens
    .map((token, index) => (token.type === 'paragraph_open' ? tokenText(tokens[index + 1]) : ''))
    .find(Boolean) ?? '';

/**
 * Returns the manual's navigation from its contents page: a group for each `##` heading, with the first link
 * of each list item.
 */
export function navigationGroupsOf({ tokens }: RenderedPage): NavigationGroup[] {
  const groups: NavigationGroup[] = [];
  for (const [index, { type, tag }] of tokens.entries()) {
    if (type === 'heading_open' && tag === 'h2')
      groups.push({ title: tokenText(tokens[index + 1]), entries: [] });
    if (type !== 'list_item_open') continue;
    const inlines = tokens[index + 2]?.children ?? [];
    const link = inlines.slice(0, inlines.findIndex((token) => token.type === 'link_close') + 1);
    const source = link[0]?.meta?.['source'];
    if (typeof source === 'string' && isManualPage(source))
      groups.at(-1)?.entries.push({ source, title: link.map(tokenText).join('') });
  }
  return groups.filter(({ entries }) => entries.length > 0);
}

/**
 * Splits a page into passages for the search: the text under each heading, and each table row, so that a
 * result can link to its row.
 */
export function passagesOf(rendered: RenderedPage): Passage[] {
  const { tokens, source } = rendered;
  const page = titleOf(rendered);
  const path = manualPath(source);
  const passages: { id: string; heading: string; name: string; parts: string[] }[] = [];
  let section: (typeof passages)[number] | undefined;
  let current = section;
  for (const [index, token] of tokens.entries()) {
    if (token.type === 'heading_open') {
      const name = tokenText(tokens[index + 1]);
      current = section = { id: idOf(token), heading: token.tag === 'h1' ? '' : name, name, parts: [] };
      passages.push(section);
    } else if (token.type === 'tr_open' && idOf(token)) {
      current = {
        id: idOf(token),
        heading: section?.heading ?? '',
        name: tokenText(tokens[index + 2]),
        parts: [],
      };
      passages.push(current);
    } else if (token.type === 'table_close') current = section;
    else if (!/^(?:heading|th)_open$/.test(tokens[index - 1]?.type ?? ''))
      current?.parts.push(tokenText(token));
  }
  return passages.map(({ id, heading, name, parts }) => {
    const isRow = id.startsWith('row:');
    const text = parts
      .filter(Boolean)
      .join(isRow ? ' · ' : ' ')
      .replaceAll(/\s+/g, ' ');
    return {
      href: `${path}#${id}`,
      kind: 'manual',
      language: languageOfPath(source),
      page,
      heading,
      name,
      text,
      synonyms: tasksAt(`${path}#${id}`),
    };
  });
}
