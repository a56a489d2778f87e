// Replies of a real server, read from its bytes. Source: the RESP2 specification.
// Boundary: byte strings (latin1); knows no commands.
import type { Reply } from '../../../runs/rediscli/index.ts';

export function encode(argv: readonly string[]): Buffer {
  const parts = argv.map((word) => Buffer.from(word, 'utf8'));
  return Buffer.concat([
    Buffer.from(`*${parts.length}\r\n`),
    ...parts.flatMap((part) => [Buffer.from(`$${part.length}\r\n`), part, Buffer.from('\r\n')]),
  ]);
}

export interface ParsedReply {
  readonly reply: Reply;
  /** Where the next reply begins. */
  readonly end: number;
}

/**
 * Parses the reply that begins at `start`. Returns null while it is incomplete, and throws a RangeError if it
 * is invalid.
 */
export function readReply(text: string, start: number): ParsedReply | null {
  const lineEnd = text.indexOf('\r\n', start);
  if (lineEnd === -1) return null;
  const rest = text.slice(start + 1, lineEnd);
  const end = lineEnd + 2;
  switch (text.charAt(start)) {
    case '+':
      return { reply: { type: 'simple', text: rest }, end };
    case '-':
      return { reply: { type: 'error', text: rest }, end };
    case ':':
      return { reply: { type: 'integer', value: Number(rest) }, end };
    case '$':
      return readBulk(text, end, lengthIn(rest));
    case '*':
      return readArray(text, end, lengthIn(rest));
    default:
      throw new RangeError('no reply');
  }
}

function lengthIn(text: string): number {
  if (!/^(?:-1|\d+)$/.test(text)) throw new RangeError('no length');
  return Number(text);
}

function readBulk(text: string, start: number, length: number): ParsedReply | null {
  if (length === -1) return { reply: { type: 'bulk', value: null }, end: start };
  const end = start + length + 2;
  return text.length < end ? null : { reply: { type: 'bulk', value: text.slice(start, end - 2) }, end };
}

function readArray(text: string, start: number, count: number): ParsedReply | null {
  const items: Reply[] = [];
  let end = start;
  while (items.length < count) {
    const item = readReply(text, end);
    if (!item) return null;
    items.push(item.reply);
    end = item.end;
  }
  return { reply: { type: 'array', items: count === -1 ? null : items }, end };
}
