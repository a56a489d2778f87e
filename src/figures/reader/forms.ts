// Finds the figures in a text: code blocks, elements, iframes and links. Pure.
// Boundary: unpacks nothing, and does not look into a transcript.
import { beginsWithWorld, linesOf, unfenced } from '../../runs/transcript/index.ts';
import { isFirstWord } from '../../runs/transcript/tidyText.ts';

export type Form =
  /** A Markdown code block. `line` is that of the opening fence, from 1. */
  | { readonly form: 'block'; readonly text: string; readonly info: string; readonly line: number }
  | { readonly form: 'element'; readonly text: string; readonly search: string }
  /**
   * A link, with its `hash` without the #. A `runLink` is the playground's own, and has no choices for a
   * figure.
   */
  | { readonly form: 'link' | 'runLink'; readonly hash: string; readonly search: string }
  /** Forms without a run. A `reference` is an element or an iframe that only names a scenario or a file. */
  | { readonly form: 'picture' | 'reference' };

const OPENING = /^(\s*(?:>\s*){0,9})(`{3,}|~{3,})\s*hashslot(?:\s(.*))?$/i;

function blocksIn(lines: readonly string[]): Form[] {
  const blocks: Form[] = [];
  for (let i = 0; i < lines.length; i++) {
    const [, indent = '', fence, info = ''] = OPENING.exec(lines[i] ?? '') ?? [];
    if (!fence) continue;
    const line = i + 1;
    const body: string[] = [];
    for (i++; i < lines.length; i++) {
      const whole = lines[i] ?? '';
      const own = whole.startsWith(indent) || whole === indent.trimEnd() ? whole.slice(indent.length) : whole;
      if (own.trim().startsWith(fence)) break;
      body.push(own);
    }
    blocks.push({ form: 'block', text: body.join('\n'), info: info.trim(), line });
  }
  return blocks;
}

const entities: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  apos: "'",
  nbsp: '\u00a0',
};

const unescapeHtml = (text: string): string =>
  text.replaceAll(
    /&(?:#(\d{1,6}|x[\da-fA-F]{1,5})|(amp|lt|gt|quot|apos|nbsp));/g,
    (whole, code?: string, name?: string) =>
      code ? String.fromCodePoint(Number(`0${code}`)) : (entities[name ?? ''] ?? whole),
  );

/** Removes the indentation that a transcript has from the surrounding HTML. */
function dedented(text: string): string {
  const [first = '', ...rest] = linesOf(text.trimEnd());
  const least = rest.reduce((min, line) => (line.trim() ? Math.min(min, line.search(/\S/)) : min), Infinity);
  return [first, ...rest.map((line) => line.slice(least))].join('\n').trimStart();
}

const ATTRIBUTE = /\s*([^\s=<>"'/]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|[“”]([^”]{0,9999})”|([^\s>"']+)))?/gy;

/** Reads a `<hashslot-player>` element. `html` begins after the name of the tag. */
function elementOf(html: string): Form {
  const values = new URLSearchParams();
  for (const [, name = '', double, single, curly, bare] of html.matchAll(ATTRIBUTE))
    values.append(name.toLowerCase(), unescapeHtml(double ?? single ?? curly ?? bare ?? ''));
  const [content = ''] = html.split(/<\/hashslot-player/i, 1);
  const script = content
    .split(/<script\s[^<>]{0,99}text\/plain[^<>]{0,99}>/i, 2)[1]
    ?.split(/<\/script/i, 1)[0];
  const text = values.get('transcript') || script;
  const hash = values.get('run')?.replace(/^[^#]*#/, '');
  // An export writes the title anew, from the headline.
  for (const name of ['transcript', 'run', 'title']) values.delete(name);
  const search = values.toString();
  if (text) return { form: 'element', text: dedented(text), search };
  return hash ? { form: 'link', hash, search } : { form: 'reference' };
}

const HASH = /(?:^|#)(?=[dfj]1(?::|%(?:25)*3a))/i;
/** How many characters of a hash identify it: they contain its length and its checksum. */
const IDENTITY = 12;
const MAX_URL_LENGTH = 8000;

/**
 * Finds the distinct links in a text. Mail may have broken one into lines, so its hash goes on to the next
 * link; the codec knows where it ends.
 */
function linksIn(text: string): Form[] {
  const parts = text.replace(/^(?=[dfj]1[:%])/i, '#').split(HASH);
  const links = parts.slice(1).map((hash, i): [string, Form] => {
    const before = (parts[i] ?? '').slice(-MAX_URL_LENGTH);
    const start = Math.max(0, before.lastIndexOf('://'));
    const address = unescapeHtml(
      before
        .slice(start)
        .replaceAll(/\n[> ]*/g, '')
        .split(/[\s"<]/)
        .at(-1) ?? '',
    );
    const form = /^f/i.test(hash) || /\bembed\.html?(?:\?|$)/.test(address) ? 'link' : 'runLink';
    return [hash.slice(0, IDENTITY), { form, hash, search: /\?.*/.exec(address)?.[0] ?? '' }];
  });
  return [...new Map(links).values()];
}

const PICTURE = /^(?:<[?!][^>]*>\s*){0,9}<svg[\s>]|^sequenceDiagram\s/;

/**
 * Whether a line belongs to a transcript. Links or HTML in it are then values, or a comment that names its
 * source.
 */
const isOfTranscript = (line: string): boolean => {
  const [word = ''] = line.trimStart().split(/\s/, 1);
  return isFirstWord(word) || word === '#' || word === '$';
};

/**
 * Returns all figures of the first kind that a text has. There are none in a transcript, in lines of one, or
 * in a run file.
 */
export function formsIn(whole: string): readonly Form[] {
  const lines = linesOf(whole);
  const text = lines.join('\n').trim();
  if (PICTURE.test(text)) return [{ form: 'picture' }];
  const blocks = blocksIn(lines);
  if (blocks.length > 0) return blocks;
  if (text.startsWith('{') || beginsWithWorld(unfenced(text))) return [];
  const others = lines
    .filter((line) => !isOfTranscript(line))
    .join('\n')
    .trim();
  const tag = /<hashslot-player(?=[\s>])/i;
  if (tag.test(others)) return text.split(tag).slice(1).map(elementOf);
  const links = linksIn(others);
  return links.length === 0 && /^<iframe\s/i.test(text) ? [{ form: 'reference' }] : links;
}

/**
 * Returns the figures in a text, except in transcripts, lessons and shared runs. The playground and the
 * command line have their own readers for those.
 */
export const figuresIn = (text: string): readonly Form[] =>
  beginsWithWorld(text) || /^ *[`~]{3,} *world\b/m.test(text)
    ? []
    : formsIn(text).filter(({ form }) => form !== 'runLink');
