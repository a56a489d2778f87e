// The tree of safe elements into which a lesson's prose is parsed, and the ways to ask a parser for it.
// Boundary: markdown.ts is the parser.

export type Markup = string | MarkupElement;

export interface MarkupElement {
  readonly tag: 'p' | 'em' | 'strong' | 'code' | 'pre' | 'br' | 'a' | 'ul' | 'ol' | 'li' | 'blockquote';
  readonly attributes: { readonly href?: string; readonly title?: string; readonly start?: number };
  readonly children: readonly Markup[];
}

export interface Links {
  /** The link definitions of the whole lesson. */
  readonly definitions?: string;
  /** The path to the root of the site, where relative links start. */
  readonly root?: string;
}

/** Parses each text into blocks. Lists, quotations and code blocks count only if `hasBlocks`. */
export type MarkupParser = (
  texts: readonly string[],
  hasBlocks: boolean,
  links: Links,
) => readonly (readonly Markup[])[];

export const element = (
  tag: MarkupElement['tag'],
  children: readonly Markup[],
  attributes: MarkupElement['attributes'] = {},
): MarkupElement => ({ tag, attributes, children });
export const unwrapParagraph = (node: Markup): readonly Markup[] =>
  typeof node !== 'string' && node.tag === 'p' ? node.children : [node];
export const textOf = (nodes: readonly Markup[]): string =>
  nodes.map((node) => (typeof node === 'string' ? node : textOf(node.children))).join('');

export function markupReader(parse: MarkupParser) {
  const parseLines = (texts: readonly string[], links: Links = {}): readonly (readonly Markup[])[] =>
    parse(texts, false, links).map((nodes) => nodes.flatMap(unwrapParagraph));
  return {
    /** Parses Markdown texts into paragraphs, lists, quotations and code blocks. */
    parseBlocks: (texts: readonly string[], links: Links = {}): readonly Markup[] =>
      parse(texts, true, links).flat(),
    /** Parses each text as inline Markdown, such as a question and its answers. */
    parseLines,
    /** Strips the Markdown from a text, for places that can hold no markup, such as the title of a tab. */
    plainText: (text: string, links: Links = {}): string =>
      parseLines(text.split('\n\n'), links).map(textOf).join(' '),
  };
}

/** Texts with their markup. One that is a single paragraph of plain words is left out. */
export type PreparedMarkup = readonly (readonly [text: string, blocks: readonly Markup[]])[];

/** Returns a parser that knows only the prepared texts, and takes any other for plain words. */
export function preparedParser(prepared: PreparedMarkup): MarkupParser {
  const known = new Map(prepared);
  return (texts) => texts.map((text) => known.get(text) ?? [element('p', [text])]);
}
