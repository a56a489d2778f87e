// Gives each line of a log to the run of its process. A text in order is read once; any other is sorted first.
// Boundary: the output of commands in the same text is set aside for audit/read.
import type { LogEvent } from '../../engine/log/table';
import { isTopology, readTopology } from '../read';
import { latestOutput } from './around';
import { eventOfEdited } from './forms/edited';
import { entriesIn } from './forms/entries';
import type { Entry } from './forms/entries';
import type { Flaw } from './forms/flaws';
import { headingIn } from './forms/labels';
import { isOfChild, letterOf } from './forms/older';
import { COMMON_PID, createOrderCheck, createSorter, JUMP_MS } from './forms/order';
import { createCalendar, horizonOf } from './forms/time';
import { createLineParser, NO_PID, undecorated } from './line';
import type { LineParser, LogLine } from './line';
import { endRun, noteLine } from './note';
import { createRun, NO_TIME } from './run';
import type { Run } from './run';
import type { Quoted } from './types';

export interface Text {
  /** The name of its file, or empty. */
  readonly name: string;
  readonly text: string;
  /** If lines were taken out: the number that each of the others had. */
  readonly numbers?: readonly number[];
  /** Its file could not be unpacked or decoded. */
  readonly isUnreadable?: boolean;
}

export interface Scanned {
  /** Empty if the text has no log. */
  readonly runs: readonly Run[];
  readonly lineCount: number;
  readonly unknownCount: number;
  readonly unknown: readonly Quoted[];
  /** What is no log. */
  readonly rest: Text;
  /** Whether the rest is the output of servers. */
  readonly isState: boolean;
  /** The lines that tell a version. */
  readonly signs: readonly string[];
  readonly flaws: readonly Flaw[];
}

export const MOST_UNKNOWN = 200;
const MOST_OTHERS = 50_000;
const LONGEST_QUOTED = 600;
const LINES_PER_STEP = 2000;
/** No server changes its role this often, each time within a second. */
const MOST_FLIPS = 3;

const SECRET = /(pass(?:word)?|auth|args beginning with|argv\[\d+\])(["':= ]).*/i;
const ECHOED = /(args beginning with|>>> '[\w-]*)([: ]).*/;

function createScan(input: Text) {
  return {
    input,
    /** Stands for the text, which is not kept. */
    token: {},
    runs: [] as Run[],
    /** By label and pid, and the latest one by label alone. */
    current: new Map<string, Run>(),
    count: { log: 0, unknown: 0, other: 0 },
    unknown: [] as Quoted[],
    strangers: [] as Quoted[],
    others: [] as { readonly number: number; readonly text: string }[],
    signs: new Map<string, string>(),
    /** A crash report has INFO and CLUSTER NODES of that moment, which are not the present state. */
    isInReport: false,
    flips: { count: 0, latest: new Map<Run, number>() },
  };
}

type Scan = ReturnType<typeof createScan>;

/** Yields the share that has been read, so that a page can show it and stay smooth. `now` gives lines without a year one. */
export function* scan(inputs: readonly Text[], now: number): Generator<number, Scanned[]> {
  const horizon = horizonOf(
    inputs.map(({ text }) => text),
    now,
  );
  const total = inputs.reduce((sum, { text }) => sum + text.length, 0);
  const all: Scanned[] = [];
  let done = 0;
  for (const input of inputs) {
    const calendar = createCalendar(horizon);
    const before = done;
    const parse = createLineParser(input.text, calendar);
    const share = (own: number): number => (before + own * input.text.length) / total;
    const state = (yield* scanInOrder(input, parse, share)) ?? (yield* scanSorted(input, parse, share));
    all.push(finish(state, calendar.hasGuessed()));
    done += input.text.length;
  }
  return all;
}

type Share = (ofText: number) => number;

/** Null as soon as a line is out of order. */
function* scanInOrder(input: Text, parse: LineParser, share: Share): Generator<number, Scan | null> {
  const state = createScan(input);
  const isInOrder = createOrderCheck();
  let count = 0;
  for (const entry of entriesIn(input.name, input.text)) {
    const line = parse(entry);
    if (line && !isInOrder(line)) return null;
    readLine(state, entry, line);
    if (++count % LINES_PER_STEP === 0) yield share(entry.progress);
  }
  return state;
}

function* scanSorted(input: Text, parse: LineParser, share: Share): Generator<number, Scan> {
  const state = createScan(input);
  const sorter = createSorter();
  let count = 0;
  for (const entry of entriesIn(input.name, input.text)) {
    sorter.add(entry, parse(entry));
    if (++count % LINES_PER_STEP === 0) yield share(entry.progress / 2);
  }
  for (const entry of sorter.sorted()) {
    readLine(state, entry, parse(entry));
    if (++count % LINES_PER_STEP === 0) yield share((1 + entry.progress) / 2);
  }
  return state;
}

const quoted = ({ input, count }: Scan, { number, text }: Entry, secret: RegExp): Quoted => ({
  source: input.name,
  number,
  order: count.log,
  text: undecorated(text.slice(0, LONGEST_QUOTED)).replace(secret, '$1$2***'),
});

function readLine(state: Scan, entry: Entry, given: LogLine | null): void {
  const { text } = entry;
  const event = given && eventOfEdited(given.message);
  if (/\sBUG\sREPORT\s/.test(text)) state.isInReport = /REPORT\sSTART/.test(text);
  if (!given && !state.isInReport) return setAside(state, entry);
  if (text === '') return;
  state.count.log++;
  if (!event && state.count.unknown++ < MOST_UNKNOWN) state.unknown.push(quoted(state, entry, SECRET));
  // These come before the line that begins a run.
  if (!given || event?.type === 'startRemark') return;
  const line = given.letter === '' && given.at !== null ? withLetter(state, given, event) : given;
  const run = runOf(state, line, event);
  if (!run) return;
  if (event?.type === 'started') state.signs.set(event.type, line.message);
  if (event?.type === 'rdbTooNew') state.signs.set(event.type, text);
  const { role } = run;
  noteLine(run, line, event, () => quoted(state, entry, event ? ECHOED : SECRET));
  if (role === null || role === run.role) return;
  if (run.last - (state.flips.latest.get(run) ?? 0) < JUMP_MS) state.flips.count++;
  state.flips.latest.set(run, run.last);
}

function setAside(state: Scan, entry: Entry): void {
  if (state.others.length < MOST_OTHERS) state.others.push(entry);
  if (entry.text === '' || headingIn(entry.text) !== null) return;
  if (state.count.other++ < MOST_UNKNOWN) state.strangers.push(quoted(state, entry, SECRET));
}

function withLetter({ current }: Scan, line: LogLine, event: LogEvent | null): LogLine {
  const known = current.get(`${line.label}\n${line.pid}`);
  const isChild = !known && (event?.type === 'saveStep' || isOfChild(line.message));
  return { ...line, letter: isChild ? 'C' : letterOf(event, Boolean(known?.role)) };
}

/** Null for a line without a time whose process has no other line. A refused configuration may be all that a process writes. */
function runOf(state: Scan, { label, pid, letter, at }: LogLine, event: LogEvent | null): Run | null {
  const latest = state.current.get(label);
  // A pod may have a server and a sentinel, both with pid 1.
  const key = `${label}\n${pid}${letter === 'X' && pid <= COMMON_PID ? letter : ''}`;
  const isLatest = pid === NO_PID || (latest?.pid === pid && (letter === '' || pid > COMMON_PID));
  const known = isLatest ? latest : state.current.get(key);
  if (at === null && (known || event?.type !== 'configRefused')) return known ?? null;
  // Redis 3 writes a few lines before it says that it has started.
  if (event?.type === 'started' && known?.facts.length === 0 && (at ?? 0) - known.first < JUMP_MS)
    known.hasStart = true;
  const isStart = event?.type === 'starting' || (event?.type === 'started' && !known?.hasStart);
  // The logs of containers, one below the other, differ only in that time begins again.
  const isOther = known && at !== null && pid <= COMMON_PID && at < known.last - JUMP_MS;
  let run = isStart || isOther ? undefined : (known ?? (letter === 'C' ? latest : undefined));
  if (!run) {
    run = createRun(state.token, label, pid, at ?? NO_TIME);
    run.hasStart = isStart;
    if (isStart) state.isInReport = false;
    state.runs.push(run);
    state.current.set(key, run);
  }
  state.current.set(label, run);
  return run;
}

/** A log in a form that cannot be read is no output of servers. */
function isOutput(text: string): boolean {
  const read = isTopology(text) && readTopology(text);
  return read && ('read' in read || !['log', 'tooLarge', 'tooLong'].includes(read.why));
}

function finish(
  { input, runs, count, unknown, strangers, others, signs, flips }: Scan,
  lacksYear: boolean,
): Scanned {
  for (const run of runs) endRun(run);
  others.sort((a, b) => a.number - b.number);
  const text = others.map((line) => line.text).join('\n');
  const rest = runs.length === 0 ? input : { ...input, text, numbers: others.map(({ number }) => number) };
  const isState = runs.length === 0 ? isOutput(input.text) : count.other > 0 && 'read' in readTopology(text);
  const strange = isState ? 0 : count.other;
  const flaws = [
    runs.length === 0 && !isState && (input.isUnreadable ? 'unreadable' : 'noLog'),
    flips.count > MOST_FLIPS && 'mixed',
    lacksYear && 'noYear',
  ] as const;
  return {
    runs,
    lineCount: count.log + strange,
    unknownCount: count.unknown + strange,
    unknown: [...unknown, ...(isState ? [] : strangers)].toSorted((a, b) => a.number - b.number),
    rest,
    isState,
    signs: [...signs.values()],
    flaws: flaws.flatMap((kind) => (kind ? { kind, source: input.name } : [])),
  };
}

/** A text without a log may only make sense beside the output of servers. Without any such output, its lines are unknown. */
export function separate(all: readonly Scanned[]): { logs: readonly Scanned[]; state: readonly Text[] } {
  if (!all.some(({ isState }) => isState)) return { logs: all, state: [] };
  const signs = [...new Set(all.flatMap((one) => one.signs))];
  return {
    logs: all.map((one) =>
      one.runs.length > 0 ? one : { ...one, lineCount: 0, unknownCount: 0, unknown: [] },
    ),
    state: [
      ...all
        .filter(({ runs, isState }) => isState || runs.length === 0)
        .map(({ rest, runs }) => latestOutput(rest, runs)),
      ...(signs.length > 0 ? [{ name: 'the logs', text: signs.join('\n') }] : []),
    ],
  };
}
