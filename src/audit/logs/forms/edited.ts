// Finds the event of a message that a person or a pager has changed: with a remark, doubled spaces, or without its end.
import { readField } from '../../../engine/log/fields';
import type { FieldValue } from '../../../engine/log/fields';
import { patternsFor } from '../../../engine/log/read';
import type { Pattern } from '../../../engine/log/read';
import type { LogEvent } from '../../../engine/log/table';
import { eventOf } from './older';

/** What begins a remark. Without such a sign, it could be part of the last field. */
const REMARK = / (?:<-+(?![->])|<==|<<|←|⬅|\/\/ |# )/;
const ELLIPSIS = / ?(?:…|\[?\.\.\.\]?|>)$/;
const MOST_WORDS = 60;
/** A clipped message must still have so many characters. */
const SHORTEST = 18;
/** The story needs none of these numbers. */
const OPTIONAL = new Set([
  'configEpoch',
  'count',
  'quorum',
  'rank',
  'masterRank',
  'delayMs',
  'offset',
  'bytes',
]);

export function eventOfEdited(message: string): LogEvent | null {
  const [own = ''] = message.split(REMARK, 1);
  const exact = /…$| {2}/.test(own) ? null : eventOf(own);
  if (exact) return exact;
  const text = own.trim().replaceAll(/\s+/g, ' ');
  const whole = text.endsWith('…') ? null : (eventOf(text) ?? eventOf(message));
  return whole ?? readClipped(text.replace(ELLIPSIS, '')) ?? readBeginning(text);
}

/** The longest run of words from the start that is a known message. */
function readBeginning(text: string): LogEvent | null {
  if (!patternsFor(text).some(({ start }) => start !== '' && text.startsWith(start))) return null;
  const words = text.split(' ', MOST_WORDS);
  for (let count = words.length - 1; count > 0; count--) {
    const event = eventOf(words.slice(0, count).join(' '));
    if (event) return event;
  }
  return null;
}

/** Null if the text could be the beginning of two kinds of message, or lacks a field that matters. */
function readClipped(text: string): LogEvent | null {
  if (text.length < SHORTEST) return null;
  const matches = patternsFor(text).flatMap((pattern) => {
    const values = pattern.start === '' ? null : wholeFieldsIn(text, pattern);
    return values ? { ...pattern, values } : [];
  });
  const [first] = matches;
  if (!first || matches.some(({ type }) => type !== first.type)) return null;
  const best = matches.reduce((a, b) => (b.values.length > a.values.length ? b : a));
  const event: Record<string, FieldValue> = { type: best.type };
  for (const [index, { name, kind }] of best.fields.entries()) {
    const value = best.values[index] ?? (kind === 'text' ? '' : OPTIONAL.has(name) ? NaN : null);
    if (value === null) return null;
    event[name] = value;
  }
  return event as LogEvent;
}

/** The values of the fields before the text ends. Null if no message of this pattern begins so. */
function wholeFieldsIn(text: string, { start, fields }: Pattern): FieldValue[] | null {
  if (!text.startsWith(start)) return start.startsWith(text) ? [] : null;
  const values: FieldValue[] = [];
  let rest = text.slice(start.length);
  for (const { kind, after } of fields) {
    const end = indexOfClipped(rest, after);
    if (end < 0) return kind === 'text' || !rest.includes(' ') ? values : null;
    const value = readField(kind, rest.slice(0, end));
    if (value === null) return null;
    values.push(value);
    rest = rest.slice(end + after.length);
  }
  return rest === '' ? values : null;
}

/** Where `words` begin, although the text may end within them. */
function indexOfClipped(text: string, words: string): number {
  if (words !== '' && text.includes(words)) return text.indexOf(words);
  for (let length = words.length - 1; length > 0; length--)
    if (text.endsWith(words.slice(0, length))) return text.length - length;
  return -1;
}
