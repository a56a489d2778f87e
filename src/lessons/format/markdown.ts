// The prose of a lesson as a tree of safe elements, for the page and for the articles. Source: CommonMark, docs/reference/lessons.md.
// Boundary: lessons arrive in links, so nothing here runs or loads anything. What is not formatted is shown as written.
import type { Definition, Image, ImageReference, Link, LinkReference, Nodes, Parents } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { element, markupReader, textOf, unwrapParagraph } from './markup.ts';
import type { Links, Markup } from './markup.ts';

interface Context {
  readonly source: string;
  readonly targets: readonly Definition[];
  readonly root: string;
  readonly depth: number;
  readonly isInLink: boolean;
}

/**
 * Markdown constructs that are turned off in prose. Headings and rules are markers of the lesson, and a line
 * of HTML is ordinary text.
 */
const notInProse = ['headingAtx', 'setextUnderline', 'thematicBreak', 'htmlFlow'];
const notInLine = [...notInProse, 'list', 'blockQuote', 'codeFenced', 'codeIndented'];

/**
 * Limits beyond which text is shown unformatted. The parser's time grows with the square of the syntax
 * characters: 5,000 nested lists take it nine seconds.
 */
const limits = { characters: 30_000, syntax: 1000, depth: 24 };
const SYNTAX = /[*_[<>\n]|(?:[-+]|\d[.)])\s/g;

/** Matches a link definition such as `[spec]: https://…`, but not `[n1]: dead`, which is text. */
const DEFINITION = /^ {0,3}\[[^\]\n]+\]:[ \t]*(?=\S*?(?:\/|[.:?#]\w)).*/gm;
export const definitionsIn = (text: string): string => text.match(DEFINITION)?.join('\n\n') ?? '';

/**
 * The word joiner that is put inside the stars of emphasis while a text is parsed. CommonMark ends no
 * emphasis between punctuation and a letter, as in `**마스터(n1)**가`, but takes the joiner for a letter.
 */
const JOINER = '\u2060';
const EMPHASIS = /\\.|`[^`]+`|\*\*(?!\*)(?:.\n?)+?\*\*|(?<!\S)\*(?!\s)[^*\n]+[^*\s]\*(?=\p{Lo})/gu;
const addJoiners = (text: string): string =>
  text.replace(EMPHASIS, (match) =>
    match.startsWith('*') ? match.replace(/(?<=^\*\*?)(?![*_])|(?<![*_\\])(?=\*\*?$)/g, JOINER) : match,
  );
const removeJoiners = (text: string): string => text.replaceAll(JOINER, '');

const codeBlock = (text: string): Markup => element('pre', [element('code', [text])]);
/** Parses each text into markup. They are shown together, so they share the limits. */
export function parseMarkdown(
  texts: readonly string[],
  hasBlocks: boolean,
  { definitions = '', root = '' }: Links,
) {
  const disabled = hasBlocks ? notInProse : notInLine;
  let { characters, syntax } = limits;
  const prefix = definitions.length < characters ? addJoiners(definitions) : '';
  return texts.map((text): readonly Markup[] => {
    const before = `${/\](?!\()/.test(text) ? prefix : ''}\n\n`;
    characters -= before.length + text.length;
    if (characters >= 0) syntax -= (before + text).match(SYNTAX)?.length ?? 0;
    if (characters < 0 || syntax < 0) return text.split('\n\n').map((each) => element('p', [each]));
    const source = before + addJoiners(text);
    const { children } = fromMarkdown(source, { extensions: [{ disable: { null: disabled } }] });
    const targets = children.filter((node) => node.type === 'definition');
    return children
      .filter(({ position }) => (position?.start.offset ?? 0) >= before.length)
      .flatMap((node) => convert(node, { source, targets, root, depth: 0, isInLink: false }));
  });
}

export const { parseBlocks, parseLines, plainText } = markupReader(parseMarkdown);

const childrenOf = ({ children }: Parents, context: Context): readonly Markup[] =>
  children.flatMap((child) => convert(child, { ...context, depth: context.depth + 1 }));

function convert(node: Nodes, context: Context): Markup | readonly Markup[] {
  const { start, end } = node.position ?? {};
  const written = removeJoiners(context.source.slice(start?.offset, end?.offset));
  if (context.depth > limits.depth) return written;
  const value = 'value' in node ? removeJoiners(node.value) : '';
  switch (node.type) {
    case 'text':
      return value.replaceAll('\n', ' ');
    case 'html':
      return value.startsWith('<!--') ? [] : value;
    case 'inlineCode':
      return element('code', [value.replaceAll(/\n\s*/g, ' ')]);
    case 'code':
      return codeBlock(value);
    case 'break':
      return element('br', []);
    case 'emphasis':
      return element('em', childrenOf(node, context));
    case 'strong': // but not the channels of Redis, such as __sentinel__:hello
      return /^__(?:sentinel|redis|key\w+@.+)__$/.test(written)
        ? written
        : element('strong', childrenOf(node, context));
    case 'paragraph': // a table keeps its rows
      return /^\|.*\n\|/.test(written)
        ? codeBlock(written.replaceAll(/<!--[^]*?-->/g, ''))
        : element('p', childrenOf(node, context));
    case 'blockquote':
      return element('blockquote', childrenOf(node, context));
    case 'list':
      return element(
        node.ordered ? 'ol' : 'ul',
        childrenOf(node, context),
        node.ordered ? { start: node.start ?? 1 } : {},
      );
    case 'listItem':
      return element(
        'li',
        childrenOf(node, context).flatMap((child) => (node.spread ? child : unwrapParagraph(child))),
      );
    case 'definition':
      return definitionsIn(written) ? [] : element('p', [written]);
    case 'link':
    case 'linkReference':
    case 'image':
    case 'imageReference':
      return convertLink(node, context) ?? written;
    default:
      return written;
  }
}

/** Converts a link, or an image into a link to it. Returns null if the address is not safe. */
function convertLink(node: Link | LinkReference | Image | ImageReference, context: Context) {
  const target =
    'url' in node ? node : context.targets.find(({ identifier }) => identifier === node.identifier);
  const href = target && safeUrl(removeJoiners(target.url), context.root);
  if (!href) return null;
  const label =
    'children' in node ? childrenOf(node, { ...context, isInLink: true }) : [removeJoiners(node.alt ?? '')];
  const children = textOf(label).trim() === '' ? [href] : label;
  return context.isInLink
    ? children
    : element('a', children, { href, ...(target.title && { title: target.title }) });
}

const SITE = 'https://site.invalid';

/**
 * Returns a link's address if it is relative, http, https or mailto, or else null. The browser's own parser
 * decides what the scheme is.
 */
function safeUrl(url: string, root: string): string | null {
  try {
    const { protocol, origin, href } = new URL(url, SITE);
    if (!['http:', 'https:', 'mailto:'].includes(protocol)) return null;
    if (origin !== SITE) return href;
    return url.startsWith('/') ? url : root + url;
  } catch {
    return null;
  }
}
