// Extracts the log lines from plain text, or from the CSV, JSON or logfmt that a log collector has wrapped
// around them.
// Boundary: lines keep the order of the text. Lines that are not from a log are passed on unchanged.
import { hasStamp, stampIn } from '../../read';
import { rowAt, tableIn } from './csv';
import { lineOf, messageIn, pairsIn, writerIn } from './fields';
import type { Field } from './fields';
import { recordsInJson } from './json';
import type { JsonRecord } from './json';
import { headingIn, labelIn, labelOfFile } from './labels';

/** One line of input, without the CSV or JSON around it. */
export interface Entry {
  readonly text: string;
  /** The line number in the file. */
  readonly number: number;
  /** The pod, host or container that the fields of its record name, or an empty string. */
  readonly writer: string;
  /** The name of its file, or of the last title above it. */
  readonly heading: string;
  /** The share of the text that has been read, from 0 to 1. */
  readonly progress: number;
}

interface Found {
  readonly text: string;
  readonly writer: string;
  readonly start: number;
}

const LONGEST_LINE = 10_000;
/** How many nested records are unwrapped. One log collector may wrap the output of another. */
const MOST_WRAPPERS = 3;
const JSON_START = /^\s*(?:\{\s*(?:"|$)|\[\s*(?:[[{"]|$))/;
const VALKEY_JSON = /^\{"pid":\d+,"role":"[^"]*","timestamp":"[^"]*","level":"\w*","message":"(?!.*","\w+":)/;

/** Yields each line of a file, taken out of any CSV or JSON around it. `name` is the name of the file. */
export function* entriesIn(name: string, given: string): Generator<Entry> {
  const text = /\r(?!\n)/.test(given) ? given.replaceAll(/\r{1,2}\n|\r/g, '\n') : given;
  const table = tableIn(text);
  const lines = createLines(text);
  const usual: Usual = { name: null, place: -1 };
  let heading = labelOfFile(name);
  let plainUntil = 0;
  const entry = (line: string, writer: string, start: number): Entry => {
    const number = lines.numberAt(start);
    const progress = start / text.length;
    return { text: line.slice(0, LONGEST_LINE).trimEnd(), number, writer, heading, progress };
  };
  for (let start = 0, end = 0; start < text.length; start = end + 1) {
    end = lines.endAt(start);
    const line = text.slice(start, Math.min(end, start + LONGEST_LINE)).trimEnd();
    if (table && line === table.head?.trimEnd()) continue;
    const row = (table && stampIn(line) !== 0) || table?.column === 0 ? rowAt(text, start, table) : null;
    if (row && table && row.fields.length > table.column) {
      for (const one of foundIn(row.fields, messageIn(row.fields, table.column), '', start, 0))
        yield entry(one.text, one.writer, start);
      end = lines.endAt(row.end);
      continue;
    }
    if (start >= plainUntil && JSON_START.test(line) && !VALKEY_JSON.test(line)) {
      const found = foundInJson(text, start + line.search(/\S/), usual, '', 0);
      let step = found.next();
      const hasLines = !step.done;
      for (; !step.done; step = found.next())
        yield entry(step.value.text, step.value.writer, step.value.start);
      plainUntil = step.value;
      if (hasLines) {
        end = text[plainUntil] === '{' ? plainUntil - 1 : lines.endAt(plainUntil);
        continue;
      }
    }
    if (line !== '' && !/^\d+:[MSCX] /.test(line)) heading = headingIn(line) ?? heading;
    if (!line.includes('"')) yield entry(line, '', start);
    else
      for (const one of unwrapped({ text: line, writer: '', start }, 0))
        yield entry(one.text, one.writer, start);
  }
}

/**
 * Creates a cursor that finds the line number and the line's end for an offset in the text. It only moves
 * forward.
 */
function createLines(text: string) {
  let number = 0;
  let end = -1;
  function endAt(place: number): number {
    while (end < place && end < text.length) {
      const found = text.indexOf('\n', end + 1);
      end = found < 0 ? text.length : found;
      number++;
    }
    return end;
  }
  function numberAt(place: number): number {
    endAt(place);
    return number;
  }
  return { endAt, numberAt };
}

/** The name and index of the field that held the message in the previous JSON record. */
interface Usual {
  name: string | null;
  place: number;
}

/**
 * Yields the log lines in the JSON value at the offset `from`, and returns the offset where the value ends.
 */
function* foundInJson(
  text: string,
  from: number,
  usual: Usual,
  outerWriter: string,
  depth: number,
): Generator<Found, number> {
  const records = recordsInJson(text, from);
  for (let step = records.next(); ; step = records.next()) {
    if (step.done) return step.value;
    const { fields, starts, outer } = step.value;
    const place = messageIn(fields, fields[usual.place]?.[0] === usual.name ? usual.place : -1);
    const [name] = fields[place] ?? [];
    if (name === undefined) continue;
    [usual.name, usual.place] = [name, place];
    const writer = writerAround(outer) || outerWriter;
    const isList = fields.some(([other, value], i) => i > place && other === name && hasStamp(value));
    if (!isList) yield* foundIn(fields, place, writer, starts[place] ?? from, depth);
    else {
      const own = writerIn(fields.filter(([other]) => other !== name)) || writer;
      for (const [i, field] of fields.entries())
        if (field[0] === name) yield* foundIn([field], 0, own, starts[i] ?? from, depth);
    }
  }
}

const MOST_OUTER_FIELDS = 50;

const writerAround = (record: JsonRecord | null): string =>
  record ? writerIn(record.fields.slice(0, MOST_OUTER_FIELDS)) || writerAround(record.outer) : '';

/** Returns the log lines in one record. `place` is the index of the field with the message. */
function foundIn(
  fields: readonly Field[],
  place: number,
  outerWriter: string,
  start: number,
  depth: number,
): Found[] {
  const others = fields.filter((_, i) => i !== place);
  const writer = writerIn(others) || outerWriter;
  const message = (fields[place]?.[1] ?? '').trimEnd();
  const found = (line: string): Found[] =>
    unwrapped({ text: lineOf(line, others), writer, start }, depth + 1);
  return message.includes('\n') ? message.split('\n').flatMap(found) : found(message);
}

/**
 * Returns the log lines inside a line that is itself a record (JSON after a prefix, or logfmt). Any other
 * line is returned as it is.
 */
function unwrapped(found: Found, depth: number): Found[] {
  const { text, writer, start } = found;
  const stamp = depth < MOST_WRAPPERS && text.includes('"') ? stampIn(text) : 0;
  if (stamp === 0) return [found];
  const json = text.search(/\{\s*"/);
  if (json >= 0 && (stamp < 0 || json < stamp) && !VALKEY_JSON.test(text.slice(json))) {
    const inner = [
      ...foundInJson(text, json, { name: null, place: -1 }, labelIn(text.slice(0, json)) || writer, depth),
    ];
    return inner.length > 0 ? inner.map((one) => ({ ...one, start })) : [found];
  }
  const fields = stamp > 0 && text.startsWith('="', stamp - 2) ? pairsIn(text.slice(0, LONGEST_LINE)) : [];
  const place = messageIn(fields, -1);
  return place < 0 ? [found] : foundIn(fields, place, writer, start, depth);
}
