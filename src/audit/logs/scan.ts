// Goes through one text once, and gives each line of a log to the run of its process.
// Boundary: the output of commands in the same text is set aside for audit/read.
import { readMessage } from '../../engine/log/read';
import type { LogEvent } from '../../engine/log/table';
import { isTopology, readTopology } from '../read';
import { latestOutput } from './around';
import { headingIn, NO_PID, parseLine } from './line';
import type { LogLine } from './line';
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
}

export const MOST_UNKNOWN = 200;
const MOST_OTHERS = 50_000;
const LONGEST_LINE = 10_000;
const LONGEST_QUOTED = 600;
const LINES_PER_STEP = 2000;
/** The first processes of every container have these pids. */
export const COMMON_PID = 100;

const SECRET = /(pass(?:word)?|auth|args beginning with|argv\[\d+\])(["':= ]).*/i;
const ECHOED = /(args beginning with|>>> '[\w-]*)([: ]).*/;

/** A file keeps its label when it is rotated: redis.log.1, redis.log-20260101. */
const labelOfFile = (name: string): string => name.replace(/(\.log)[.-][\d.-]+$/, '$1');

function createScan(input: Text) {
  return {
    input,
    /** Stands for the text, which is not kept. */
    token: {},
    heading: labelOfFile(input.name),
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
  };
}

type Scan = ReturnType<typeof createScan>;

/** Yields the share that has been read, so that a page can show it and stay smooth. */
export function* scan(input: Text): Generator<number, Scanned> {
  const { text } = input;
  const state = createScan(input);
  for (let start = 0, number = 1; start < text.length; number++) {
    const found = text.indexOf('\n', start);
    const end = found < 0 ? text.length : found;
    readLine(state, text.slice(start, Math.min(end, start + LONGEST_LINE)).trimEnd(), number);
    start = end + 1;
    if (number % LINES_PER_STEP === 0) yield start / text.length;
  }
  return finish(state);
}

const quoted = ({ input }: Scan, number: number, text: string, secret: RegExp): Quoted => ({
  source: input.name,
  number,
  text: text.slice(0, LONGEST_QUOTED).replace(secret, '$1$2***'),
});

function readLine(state: Scan, text: string, number: number): void {
  const line = text === '' ? null : parseLine(text);
  const event = line && readMessage(line.message);
  if (text.includes(' BUG REPORT ')) state.isInReport = text.includes('REPORT START');
  if (!line && !state.isInReport) return setAside(state, text, number);
  if (text === '') return;
  state.count.log++;
  if (!event && state.count.unknown++ < MOST_UNKNOWN) state.unknown.push(quoted(state, number, text, SECRET));
  // These come before the line that begins a run.
  if (!line || event?.type === 'startRemark') return;
  const run = runOf(state, line, event);
  if (!run) return;
  if (event?.type === 'started') state.signs.set(event.type, line.message);
  if (event?.type === 'rdbTooNew') state.signs.set(event.type, text);
  noteLine(run, line, event, () => quoted(state, number, text, event ? ECHOED : SECRET));
}

function setAside(state: Scan, text: string, number: number): void {
  if (state.others.length < MOST_OTHERS) state.others.push({ number, text });
  if (text === '') return;
  const heading = headingIn(text);
  if (heading !== null) state.heading = labelOfFile(heading);
  else if (state.count.other++ < MOST_UNKNOWN) state.strangers.push(quoted(state, number, text, SECRET));
}

/** Null for a line without a time whose process has no other line. A refused configuration may be all that a process writes. */
function runOf(state: Scan, { label: given, pid, letter, at }: LogLine, event: LogEvent | null): Run | null {
  const label = given === '' ? state.heading : labelOfFile(given);
  const key = `${label}\n${pid}`;
  const known = state.current.get(pid === NO_PID ? label : key);
  if (at === null && (known || event?.type !== 'configRefused')) return known ?? null;
  const isStart = event?.type === 'starting' || (event?.type === 'started' && !known?.hasStart);
  // The logs of containers, one below the other, differ only in that time begins again.
  const isOther = known && at !== null && pid <= COMMON_PID && at < known.last - 1000;
  const parent = letter === 'C' ? state.current.get(label) : undefined;
  let run = isStart || isOther ? undefined : (known ?? parent);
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

function finish({ input, runs, count, unknown, strangers, others, signs }: Scan): Scanned {
  for (const run of runs) endRun(run);
  const text = others.map((line) => line.text).join('\n');
  const rest = runs.length === 0 ? input : { ...input, text, numbers: others.map(({ number }) => number) };
  const isState =
    runs.length === 0 ? isTopology(input.text) : count.other > 0 && 'read' in readTopology(text);
  const strange = isState ? 0 : count.other;
  return {
    runs,
    lineCount: count.log + strange,
    unknownCount: count.unknown + strange,
    unknown: [...unknown, ...(isState ? [] : strangers)].toSorted((a, b) => a.number - b.number),
    rest,
    isState,
    signs: [...signs.values()],
  };
}

/** A text without a log may only make sense beside the output of servers. Without any such output, its lines are unknown. */
export function separate(all: readonly Scanned[]): { logs: readonly Scanned[]; state: readonly Text[] } {
  if (!all.some(({ isState }) => isState)) return { logs: all, state: [] };
  const signs = [...new Set(all.flatMap((one) => one.signs))];
  return {
    logs: all.filter(({ runs }) => runs.length > 0),
    state: [
      ...all
        .filter(({ runs, isState }) => isState || runs.length === 0)
        .map(({ rest, runs }) => latestOutput(rest, runs)),
      ...(signs.length > 0 ? [{ name: 'the logs', text: signs.join('\n') }] : []),
    ],
  };
}
