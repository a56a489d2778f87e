// Keys, values and errors as the page shows them. Boundary: takes byte strings, and gives text.
import { toText } from '../transcript/bytes';
import { headOf } from './head';

/** A long text may have been cut inside its last letter, of up to four bytes. */
function textOf(bytes: string): string | null {
  const whole = toText(bytes);
  if (whole !== null || bytes.length <= 100) return whole;
  return toText(bytes.replace(/[\xc2-\xf4][\x80-\xbf]{0,2}$/, ''))?.concat('…') ?? null;
}

const named: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\t': 't' };

function escaped(letter: string): string {
  const code = letter.codePointAt(0) ?? 0;
  return `\\${named[letter] ?? (code > 0xff ? `u${code.toString(16)}` : `x${code.toString(16).padStart(2, '0')}`)}`;
}

/**
 * The beginning of any bytes on one line. Text keeps its letters, and binary data get escapes. So do marks of writing direction,
 * which would turn the sentence around them.
 */
export function printable(bytes: string): string {
  const head = headOf(bytes);
  const text =
    textOf(head)?.replace(/[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu, escaped) ??
    head.replace(/[^ -~]/g, escaped);
  return head.length < bytes.length ? `${text}…` : text;
}

/** The same for a value that stands between quotes. */
export const quotable = (bytes: string): string => printable(bytes.replace(/["\\]/g, '\\$&'));

/** The beginning of a text, with one ellipsis, also if it was cut right after another. */
export const withEllipsis = (beginning: string): string => `${beginning.replace(/…,? ?$/, '')}…`;
