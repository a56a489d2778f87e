// Takes a line of a log apart, in Redis's form or in Valkey's JSON or logfmt, behind any prefix.
// Source: serverLogRaw in server.c; the prefixes of Docker, Compose, kubectl, journald and grep. Boundary: the message is not read.

export interface LogLine {
  /** What the prefix calls the writer: a container, a pod with its container, a host with its unit, a file. Or empty. */
  readonly label: string;
  /** `NO_PID` if the line has no stamp. */
  readonly pid: number;
  /** M, S, X, or C for a child. Empty if a signal handler wrote the line. */
  readonly letter: string;
  /** Null if a signal handler wrote the line, whose time is in another zone than the others, or if it has no stamp. */
  readonly at: number | null;
  /** Its mark is `#`, or its level is `warning`. */
  readonly isWarning: boolean;
  readonly message: string;
}

export const NO_PID = -1;

const PLAIN =
  /(\d{1,10}):(?:([MSCX]) (\d\d? \w{3} \d{4} [\d:.]{12}|\d{4}-[\d:.T+Z-]{18,25}|\d{13}) [.*#-]|signal-handler \(\d{1,12}\))(?: |$)/;
/** Redis writes these without a stamp: the head of a bug report, and a setting that it refuses. */
const UNSTAMPED = /=== \w+ BUG REPORT START|\*\*\* FATAL CONFIG FILE ERROR|>>> '/;
const JSON_START = /\{"(?:log|pid)":/;
const LOGFMT = /pid=(\d{1,10}) role=(\S{1,10}) timestamp="?([^"=]{1,40}?)"? level=\w{1,10} message="/;
// oxlint-disable-next-line no-control-regex -- the colours of a terminal
const COLOURS = /\x1b\[[\d;]{0,20}[mK]/g;

/** Null if it is no line of a log. */
export function parseLine(given: string): LogLine | null {
  const text = given.includes('\x1b') ? given.replace(COLOURS, '') : given;
  const plain = PLAIN.exec(text);
  const json = plain?.index === 0 ? -1 : text.search(JSON_START);
  if (json >= 0 && json < (plain?.index ?? Infinity)) return ofJson(text.slice(0, json), text.slice(json));
  const match = plain ?? LOGFMT.exec(text);
  if (!match) return ofUnstamped(text);
  const [head, pid, role = '', time] = match;
  const message = text.slice(match.index + head.length);
  const at = time === undefined ? null : timeIn(time);
  if (Number.isNaN(at)) return null;
  const label = labelIn(text.slice(0, match.index));
  const isWarning = / # ?$| level=warning /.test(head);
  return plain
    ? { label, pid: Number(pid), letter: role, at, isWarning, message }
    : {
        label,
        pid: Number(pid),
        letter: letterOf(role),
        at,
        isWarning,
        message: message.replace(/"\s?$/, ''),
      };
}

function ofUnstamped(text: string): LogLine | null {
  const start = text.search(UNSTAMPED);
  if (start < 0) return null;
  const label = labelIn(text.slice(0, start));
  return { label, pid: NO_PID, letter: '', at: null, isWarning: true, message: text.slice(start) };
}

const letterOf = (role: unknown): string =>
  role === 'sentinel' ? 'X' : role === 'replica' ? 'S' : role === 'primary' || role === 'master' ? 'M' : 'C';

/** Valkey's form, or a line in Docker's own file. */
function ofJson(prefix: string, text: string): LogLine | null {
  try {
    const { log, pid, role, timestamp, level, message } = JSON.parse(text) as Record<string, unknown>;
    if (typeof log === 'string') return parseLine(prefix + log.trimEnd());
    const at = timeIn(String(timestamp));
    if (typeof pid !== 'number' || typeof message !== 'string' || Number.isNaN(at)) return null;
    return {
      label: labelIn(prefix),
      pid,
      letter: letterOf(role),
      at,
      isWarning: level === 'warning',
      message,
    };
  } catch {
    return null;
  }
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const USUAL_TIME = /^(\d\d?) (\w{3}) (\d{4}) (\d\d):(\d\d):(\d\d)\.(\d{3})$/;

/** A time without a zone is taken as it is written. NaN if it is none. */
function timeIn(text: string): number {
  const [, day, name = '', year, hour, minute, second, ms] = USUAL_TIME.exec(text) ?? [];
  const month = MONTHS.indexOf(name);
  if (month >= 0)
    return Date.UTC(
      Number(year),
      month,
      Number(day),
      Number(hour),
      Number(minute),
      Number(second),
      Number(ms),
    );
  if (/^\d{13}$/.test(text)) return Number(text);
  if (!/^\d{4}-\d\d-\d\dT/.test(text)) return NaN;
  return Date.parse(/(?:Z|[+-]\d\d:?\d\d)$/.test(text) ? text : `${text}Z`);
}

const LONGEST_PREFIX = 300;
/** Times, the stream of a container's file, the pid of a unit, and kubectl's word. */
const NOISE =
  /\d{4}-\d\d-\d\d[T ][\d:.,]{8,18}(?:Z|[+-]\d\d:?\d\d)?|^\w{3} [ \d]\d [\d:.]{8,15}|\bstd(?:out|err) [FP] |\[\d+\]:/g;

function labelIn(prefix: string): string {
  if (prefix === '') return '';
  const bare = prefix.slice(0, LONGEST_PREFIX).replace(NOISE, ' ');
  const [, pod, container] = /\[pod\/([\w.-]+)\/([\w.-]+)\]/.exec(bare) ?? [];
  if (pod) return `${pod} ${container}`;
  const words = bare.match(/\w[\w./-]*/g) ?? [];
  return words
    .filter((word) => /[a-z]|\..*\..*\./i.test(word))
    .slice(0, 2)
    .join(' ');
}

const TITLE = /^(?:==> (\S+) <==|={2,9} (\S+) ={2,9}|(?:#+ )?(\S+\.log):?)$/;
const COMMAND = /(?:^|[$#%] )(?:sudo )?(?:cat|tail|(?:kubectl|docker|podman) (?:\S+ ){0,3}logs) ([^|>]+)/;

/** The name in a title above a log, or in the command that printed it. */
export function headingIn(line: string): string | null {
  if (line.length > LONGEST_PREFIX) return null;
  const text = line.trim();
  const title = TITLE.exec(text);
  if (title) return title[1] ?? title[2] ?? title[3] ?? null;
  const words = COMMAND.exec(text)?.[1]?.trim().split(/ +/);
  if (!words) return null;
  const isValue = (at: number): boolean => /^(?:-[nc]|--(?:namespace|tail|since))$/.test(words[at - 1] ?? '');
  return words.find((word, at) => !word.startsWith('-') && !isValue(at)) ?? '';
}
