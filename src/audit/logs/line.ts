// Takes a line of a log apart: Redis's own form in any version, Valkey's JSON or logfmt, or syslog's, behind any prefix.
// Source: serverLogRaw in server.c. Boundary: the message is not read.
import { STAMP } from '../read';
import type { Entry } from './forms/entries';
import { labelIn, labelOfFile } from './forms/labels';
import { createSyslogReader } from './forms/syslog';
import type { Calendar } from './forms/time';

export interface LogLine {
  /** What the text calls the writer: a container, a pod with its container, a host with its unit, a file. Or empty. */
  readonly label: string;
  /** `NO_PID` if the line has no stamp. */
  readonly pid: number;
  /** M, S, X, or C for a child. Empty if the line does not say. */
  readonly letter: string;
  /** Null if a signal handler wrote the line, whose time is in another zone than the others, or if it has no stamp. */
  readonly at: number | null;
  /** Its mark is `#`, or its level is `warning`. */
  readonly isWarning: boolean;
  readonly message: string;
}

export const NO_PID = -1;

/** Redis writes these without a stamp: the head of a bug report, and a setting that it refuses. */
const UNSTAMPED = /=== \w+ BUG REPORT START|\*\*\* FATAL CONFIG FILE ERROR|>>> '/;
const LOGFMT = /pid=(\d{1,10}) role=(\S{1,10}) timestamp="?([^"=]{1,40}?)"? level=(\w{1,10}) message="/;
// oxlint-disable-next-line no-control-regex -- the colours of a terminal
const COLOURS = /\x1b\[[\d;]{0,20}[mK]/g;
/** A line as code or in bold, perhaps in a list or a quote, and with a remark. */
const MARKED_UP = /^(?:[ >-]|\* ){0,8}(`{1,3}|\*\*)(?![*`])(.*?)\1.*/;

/** Without a terminal's colours, and the spaces and apostrophes of a web page or a ticket. */
export const undecorated = (text: string): string =>
  /[^ -~]/.test(text) ? text.replace(COLOURS, '').replaceAll('\u00a0', ' ').replaceAll(/[‘’]/g, "'") : text;

/** Null if it is no line of a log. */
export type LineParser = (entry: Entry) => LogLine | null;

/** For the entries of the text `whole`. */
export function createLineParser(whole: string, { timeIn }: Calendar): LineParser {
  const readSyslog = createSyslogReader(whole);
  function ofSyslog(text: string, { writer }: Entry): LogLine | null {
    const found = readSyslog(text);
    if (!found) return null;
    const { label, pid, time, isWarning, message } = found;
    const own = message.slice(Math.max(0, message.search(UNSTAMPED)));
    return {
      label: label.startsWith('- ') ? writer : label,
      pid,
      letter: '',
      at: timeIn(time),
      isWarning,
      message: own,
    };
  }
  return (entry) => {
    const text = undecorated(entry.text).replace(MARKED_UP, '$2');
    if (text === '') return null;
    const line =
      ofStamped(text, entry, timeIn) ??
      (text.includes('  ') ? ofStamped(text.replaceAll(/ +/g, ' '), entry, timeIn) : null) ??
      ofSyslog(text, entry) ??
      ofUnstamped(text, entry);
    return Number.isNaN(line?.at) ? null : line;
  };
}

/** The prefix ends at `end`. */
function labelOf(text: string, end: number, { writer, heading }: Entry): string {
  const own = end === 0 ? '' : labelOfFile(labelIn(text.slice(0, end)));
  return own && writer ? `${writer} ${own}` : own || writer || heading;
}

function ofStamped(text: string, entry: Entry, timeIn: Calendar['timeIn']): LogLine | null {
  const plain = STAMP.exec(text);
  const json = plain?.index === 0 ? -1 : text.indexOf('{"pid":');
  if (json >= 0 && json < (plain?.index ?? Infinity))
    return ofJson(labelOf(text, json, entry), text.slice(json), timeIn);
  const match = plain ?? LOGFMT.exec(text);
  if (!match) return null;
  const label = labelOf(text, match.index, entry);
  const message = text.slice(match.index + match[0].length);
  if (plain) {
    const pid = Number(plain[1] ?? plain[3] ?? plain[6]);
    const at = plain[4] === undefined ? null : timeIn(plain[4]);
    return { label, pid, letter: plain[2] ?? '', at, isWarning: plain[5] === '#', message };
  }
  const [, pid, role, time = '', level] = match;
  const at = timeIn(time);
  const isWarning = level === 'warning';
  return {
    label,
    pid: Number(pid),
    letter: letterOf(role),
    at,
    isWarning,
    message: message.replace(/"\s?$/, ''),
  };
}

function ofUnstamped(text: string, entry: Entry): LogLine | null {
  const start = text.search(UNSTAMPED);
  if (start < 0) return null;
  const label = labelOf(text, start, entry);
  return { label, pid: NO_PID, letter: '', at: null, isWarning: true, message: text.slice(start) };
}

const letterOf = (role: unknown): string =>
  role === 'sentinel' ? 'X' : role === 'replica' ? 'S' : role === 'primary' || role === 'master' ? 'M' : 'C';

function ofJson(label: string, text: string, timeIn: Calendar['timeIn']): LogLine | null {
  try {
    const { pid, role, timestamp, level, message } = JSON.parse(text) as Record<string, unknown>;
    if (typeof pid !== 'number' || typeof message !== 'string') return null;
    return {
      label,
      pid,
      letter: letterOf(role),
      at: timeIn(String(timestamp)),
      isWarning: level === 'warning',
      message,
    };
  } catch {
    return null;
  }
}
