// Builds the sequence diagram of a run up to an instant: its lanes, rows and collapsed waits, and a sentence
// for each row. Pure.
// Boundary: the worker finds the messages (worker/trace); layout.ts positions them.
import type { Catalogue } from '../../i18n/index.ts';
import { secondsAndTenths, stamp } from '../../i18n/formatting/format.ts';
import { sequenceTextsOf } from '../../i18n/lazy/sequence.ts';
import type { Trace, TraceQuery } from '../../worker/trace/types.ts';
import type { Chapter } from '../../story/chapters/index.ts';
import { MAX_SEQUENCE_CHAPTERS, anchorNotesOf } from './anchors.ts';
import { chooseSequenceLanes, mergeRowsOntoLanes, rowsAmong } from './lanes.ts';
import type { Lane } from './lanes.ts';
import { sequenceRowsOf } from './rows.ts';
import type { ArrowRow, BandRow, SequenceRow } from './rows.ts';

export interface Sequence {
  readonly lanes: readonly Lane[];
  readonly rows: readonly SequenceRow[];
}

/** The options with which an author limits a diagram to a part of the run. */
export interface SequenceExcerpt {
  /** The instant before which rows are left out, µs. */
  readonly from?: number | null;
  /** The servers and sentinels to show. Clients are always shown. */
  readonly only?: readonly string[] | null;
}

const MAX_SEQUENCE_ROWS = 200;
/**
 * The shortest gap between two rows that gets a row for the wait. If its reason is known, a quarter of it is
 * enough.
 */
const LONG_GAP_US = 2_000_000;
/**
 * The travel time from which a message counts as late, as does one that a cut has held back. A late message's
 * arrow slopes down to its arrival.
 */
const LATE_MESSAGE_US = 1_000_000;
/** The time within which a replica schedules its election: two of its cron ticks. */
const SCHEDULED_WITHIN_US = 200_000;

/**
 * Returns what to ask the worker to trace for these chapters: the anchor notes, and the instant from which to
 * start.
 */
export function traceRequestFor(chapters: readonly Chapter[]): Pick<TraceQuery, 'notes' | 'since'> {
  const shown = chapters.slice(-MAX_SEQUENCE_CHAPTERS);
  return {
    notes: shown.flatMap(anchorNotesOf),
    since: shown.length < chapters.length ? (shown[0]?.at ?? 0) : 0,
  };
}

/**
 * Formats the length of a wait. The times beside the rows are rounded down to tenths of a second, so a long
 * wait is the difference of the rounded times, and adds up.
 */
function formatWait(from: number, to: number, words: Catalogue): string {
  const shown = to - (to % 100_000) - (from - (from % 100_000));
  return words.length(to - from < 1_000_000 ? to - from : shown);
}

const noteOf = (row: SequenceRow | undefined) => (row?.type === 'event' ? row.notes[0] : undefined);

/**
 * Returns the text of the wait before `next`, if its reason is known: a failure that is not noticed yet, or a
 * replica's election delay.
 */
function waitReasonText(
  earlier: readonly SequenceRow[],
  next: SequenceRow,
  trace: Trace,
  words: Catalogue,
): string | null {
  const before = earlier.at(-1);
  const gap = formatWait(before?.at ?? 0, next.at, words);
  const { waits } = sequenceTextsOf(words);
  const suspicion = noteOf(next);
  if (suspicion?.type === 'pfail' || suspicion?.type === '+sdown') {
    const lastNoteOfSuspect = earlier
      .map(noteOf)
      .findLast((note) => note?.process === suspicion.about && note.type !== 'writeLost');
    const isGone =
      lastNoteOfSuspect?.type === 'killed' ||
      lastNoteOfSuspect?.type === 'unplugged' ||
      lastNoteOfSuspect?.type === 'frozen';
    if (isGone && lastNoteOfSuspect.at === before?.at) return waits.unnoticed(gap, suspicion.about);
  }
  if (next.type !== 'arrow' || next.messages[0].says.type !== 'voteRequest') return null;
  const { from } = next.messages[0];
  const candidateNotes = trace.notes.filter(({ process, order }) => process === from && order < next.order);
  const scheduled = candidateNotes.findLast(({ note }) => note.type === 'electionScheduled');
  const isWaiting =
    scheduled !== undefined && Math.abs(scheduled.at - (before?.at ?? 0)) < SCHEDULED_WITHIN_US;
  return isWaiting ? waits.election(gap, from) : null;
}

function withWaits(rows: readonly SequenceRow[], trace: Trace, words: Catalogue): SequenceRow[] {
  const all: SequenceRow[] = [];
  for (const row of rows) {
    const before = all.at(-1);
    const gap = before ? row.at - before.at : 0;
    const reason = gap >= LONG_GAP_US / 4 ? waitReasonText(all, row, trace, words) : null;
    const text = reason ?? sequenceTextsOf(words).waits.later(formatWait(before?.at ?? 0, row.at, words));
    if (before && (reason !== null || gap >= LONG_GAP_US))
      all.push({ type: 'wait', at: before.at, order: row.order - 0.25, text });
    all.push(row);
  }
  return all;
}

export function buildSequence(
  trace: Trace,
  chapters: readonly Chapter[],
  words: Catalogue,
  { from: start, only }: SequenceExcerpt = {},
): Sequence {
  const { since } = traceRequestFor(chapters);
  const everyRow = sequenceRowsOf(trace, chapters.slice(-MAX_SEQUENCE_CHAPTERS), words);
  const rowsOfProcesses = only ? rowsAmong(everyRow, only, trace) : everyRow;
  const afterStart = rowsOfProcesses.filter(({ at }) => at >= (start ?? 0));
  if (afterStart.length === 0) return { lanes: chooseSequenceLanes(rowsOfProcesses, trace, words), rows: [] }; // before `from`, lanes wait for their rows
  const traced = afterStart.filter(({ at }) => at >= since);
  const merged = mergeRowsOntoLanes(traced, chooseSequenceLanes(traced, trace, words));
  const firstOrder = merged.at(-MAX_SEQUENCE_ROWS)?.order ?? 0;
  const kept = traced.filter(({ order }) => order >= firstOrder);
  const lanes = chooseSequenceLanes(kept, trace, words);
  const rows = withWaits(mergeRowsOntoLanes(kept, lanes), trace, words);
  const [first] = rows;
  const isTruncated = first !== undefined && (since > (start ?? 0) || kept.length < afterStart.length);
  const top: BandRow[] = isTruncated
    ? [{ type: 'wait', at: first.at, order: first.order - 0.25, text: sequenceTextsOf(words).earlier }]
    : [];
  return { lanes, rows: [...top, ...rows] };
}

/** Returns how long an arrow's message took if it was late, µs, and otherwise 0. */
export function lateDelayOf({ messages: [{ at, arrived, dueAt }] }: ArrowRow): number {
  return arrived && (arrived.at !== dueAt || arrived.at - at >= LATE_MESSAGE_US) ? arrived.at - at : 0;
}

/** Returns an arrow's label, with the delay appended if the message was late. */
export const arrowLabelOf = (arrow: ArrowRow, words: Catalogue): string =>
  lateDelayOf(arrow) > 0
    ? `${arrow.text} (${sequenceTextsOf(words).spoken.late(words.length(lateDelayOf(arrow)))})`
    : arrow.text;

/**
 * Formats a row's time in seconds and tenths. After the first minute it has minutes, as in the story: 1:42.4.
 */
export const formatRowTime = (at: number, words: Catalogue): string =>
  at < 60_000_000 ? sequenceTextsOf(words).time(secondsAndTenths(at)) : stamp(at).slice(0, -2);

/** Returns a row as a sentence, for the diagram's text form and for screen readers. */
export function rowSentenceOf(row: SequenceRow, { lanes }: Sequence, words: Catalogue): string {
  const { spoken } = sequenceTextsOf(words);
  const name = (lane: string): string => lanes.find(({ id }) => id === lane)?.label ?? lane;
  const time = formatRowTime(row.at, words);
  if (row.type === 'event') return `${time}, ${name(row.lane)}: ${row.text}`;
  if (row.type !== 'arrow') return row.type === 'wait' ? row.text : `${time}, ${row.text}`;
  const fate = row.fate === 'arrived' ? '' : ` (${spoken.fates[row.fate]})`;
  return `${time}, ${spoken.message(name(row.from), name(row.to), arrowLabelOf(row, words))}${fate}`;
}
