// A streaming JSON parser that yields flat records: one for each element of an array, and one for the whole
// value.
// Boundary: unlike JSON.parse, it builds no tree, since an export may be very large or cut off.
import type { Field } from './fields';

export interface JsonRecord {
  readonly fields: Field[];
  /** The offset in the text of each field's value. */
  readonly starts: number[];
  /** The enclosing record, with the fields that have been read so far. */
  readonly outer: JsonRecord | null;
}

interface Level {
  readonly record: JsonRecord;
  readonly isList: boolean;
  readonly path: string;
  /** The key whose value comes next, or null if a key is expected. */
  key: string | null;
}

const DEEPEST = 30;
const LITERAL = /-?\d[\d.eE+-]*(?=[\s,\]}])|true|false|null/y;

const pathOf = ({ path, key }: Level): string => (path && key ? `${path}.${key}` : (key ?? path));

/**
 * Yields the flat records in the JSON value at the offset `from`. Returns the offset where the value ends, or
 * where it stops being JSON.
 */
export function* recordsInJson(text: string, from: number): Generator<JsonRecord, number> {
  const levels: Level[] = [];
  let at = from;
  do {
    const letter = text.charAt(at);
    const level = levels.at(-1);
    if (letter === '{' || letter === '[') {
      if (levels.length > DEEPEST || (level?.isList === false && level.key === null)) break;
      levels.push(levelIn(level, letter === '['));
    } else if (!level) break;
    else if (letter === '}' || letter === ']') {
      levels.pop();
      if (levels.at(-1)?.record !== level.record && !joinOuter(level.record)) yield level.record;
    } else if (letter > ' ' && letter !== ',' && letter !== ':') {
      const end = takeScalar(level, text, at);
      if (end < 0) break;
      at = end - 1;
    }
  } while (++at < text.length && levels.length > 0);
  return at;
}

function levelIn(outer: Level | undefined, isList: boolean): Level {
  if (!outer || outer.isList)
    return { record: { fields: [], starts: [], outer: outer?.record ?? null }, isList, path: '', key: null };
  const path = pathOf(outer);
  outer.key = null;
  return { record: outer.record, isList, path, key: null };
}

/**
 * Adds a record such as `{"name": …, "value": …}` to the enclosing record as one field, and returns whether
 * it did. Some tools export each field in this way.
 */
function joinOuter({ fields, starts, outer }: JsonRecord): boolean {
  const [name, value] = fields;
  if (!outer || fields.length !== 2 || !name || !value?.[0].startsWith('value')) return false;
  if (!['field', 'key', 'name'].includes(name[0])) return false;
  outer.fields.push([name[1], value[1]]);
  outer.starts.push(starts[1] ?? 0);
  return true;
}

/**
 * Reads a string or literal into the level, as a key or as a value. Returns the offset after it, or -1 if it
 * is not valid.
 */
function takeScalar(level: Level, text: string, start: number): number {
  const isString = text[start] === '"';
  LITERAL.lastIndex = start;
  const end = isString ? endOfString(text, start) : LITERAL.test(text) ? LITERAL.lastIndex : -1;
  const value = end < 0 ? null : isString ? unquoted(text.slice(start, end)) : text.slice(start, end);
  if (value === null) return -1;
  if (!level.isList && level.key === null) level.key = value;
  else {
    level.record.fields.push([pathOf(level), !isString && value === 'null' ? '' : value]);
    level.record.starts.push(start);
    level.key = null;
  }
  return end;
}

function endOfString(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (text[at - backslashes - 1] === '\\') backslashes++;
    if (backslashes % 2 === 0) return at + 1;
  }
  return -1;
}

function unquoted(quoted: string): string | null {
  if (!quoted.includes('\\')) return quoted.includes('\n') ? null : quoted.slice(1, -1);
  try {
    return JSON.parse(quoted) as string;
  } catch {
    return null;
  }
}
