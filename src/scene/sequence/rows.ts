// Turns a trace into the rows of a sequence diagram, in the order in which things happened: messages, events
// and the titles of some chapters. Pure.
import { isNodeName } from '../../engine/names.ts';
import type { Catalogue } from '../../i18n/index.ts';
import type { SequenceEvent } from '../../i18n/texts/stage/sequence.ts';
import { OPERATOR, printable } from '../../i18n/formatting/wire.ts';
import { sequenceTextsOf } from '../../i18n/lazy/sequence.ts';
import type {
  MessageMeaning,
  Trace,
  TracedMessage,
  TracedNote,
  TracedSyncStep,
} from '../../worker/trace/types.ts';
import type { Note } from '../../story/state/run.ts';
import type { Chapter } from '../../story/chapters/index.ts';
import { chapterText } from '../../story/chapters/text.ts';
import { titledChapterTypes } from './anchors.ts';
import type { Tone } from '../diagram/shapes.ts';

const exitEvents = { crash: 'crashed', shutdown: 'shutDown', unreadable: 'didNotStart' } as const;

export type RowTone = Exclude<Tone, 'shard'>;

interface RowBase {
  readonly at: number;
  readonly order: number;
  readonly text: string;
  /** The processes that the text is about. They get a lane, even if they send nothing. */
  readonly about?: readonly string[];
}

export interface ArrowRow extends RowBase {
  readonly type: 'arrow';
  /** The id of the sender's lane. */
  readonly from: string;
  /** The id of the receiver's lane. */
  readonly to: string;
  readonly tone: RowTone;
  readonly fate: 'arrived' | 'underWay' | 'lost';
  /**
   * The messages that the arrow represents: several if a lane is a group. The arrow has the times of the
   * first.
   */
  readonly messages: readonly [TracedMessage, ...TracedMessage[]];
}

export interface EventRow extends RowBase {
  readonly type: 'event';
  readonly lane: string;
  readonly tone: RowTone;
  /** The notes that the event represents. Empty for one that makes no note, such as a condition. */
  readonly notes: readonly Note[];
}

/** A row across all lanes: an action on the network or the world, or a wait that is collapsed to one row. */
export interface BandRow extends RowBase {
  readonly type: 'action' | 'wait';
}

export type SequenceRow = ArrowRow | EventRow | BandRow;

const messageTones: Partial<Readonly<Record<MessageMeaning['type'], RowTone>>> = {
  suspects: 'suspected',
  isDown: 'suspected',
  isDownYes: 'suspected',
  failed: 'failed',
  error: 'failed',
  voteRequest: 'asking',
  mfstart: 'asking',
  vote: 'agreed',
  votesFor: 'agreed',
  reply: 'agreed',
  redirect: 'redirected',
  copy: 'frozen',
  snapshot: 'frozen',
  missedWrites: 'frozen',
};

function messageText(says: MessageMeaning, words: Catalogue): string {
  const sequence = sequenceTextsOf(words);
  if ('text' in says) return says.text;
  if (says.type === 'redirect') return sequence.redirect(says);
  return sequence.arrows[says.type]('node' in says ? says.node : '');
}

function arrowOf(message: TracedMessage, until: number, words: Catalogue): ArrowRow {
  const { at, order, from, to, says, arrived, dueAt } = message;
  const fate = arrived ? 'arrived' : dueAt !== null && dueAt > until ? 'underWay' : 'lost';
  const text = messageText(says, words);
  const tone = messageTones[says.type] ?? 'quiet';
  return { type: 'arrow', at, order, from, to, text, tone, fate, messages: [message] };
}

const noteEvents: Partial<Readonly<Record<Note['type'], readonly [SequenceEvent, RowTone]>>> = {
  killed: ['killed', 'failed'],
  unplugged: ['unplugged', 'failed'],
  frozen: ['frozen', 'frozen'],
  thawed: ['thawed', 'agreed'],
  restarted: ['restarted', 'agreed'],
  added: ['added', 'agreed'],
  loaded: ['loaded', 'quiet'],
  nodeReset: ['reset', 'ink'],
  forgotten: ['forgets', 'ink'],
  pfail: ['suspects', 'suspected'],
  '+sdown': ['suspects', 'suspected'],
  pfailCleared: ['trusts', 'agreed'],
  failCleared: ['trusts', 'agreed'],
  '-sdown': ['trusts', 'agreed'],
  '+odown': ['declares', 'failed'],
  electionAbandoned: ['notElected', 'failed'],
  electionExpired: ['notElected', 'failed'],
  '-failover-abort-not-elected': ['notElected', 'failed'],
  electionRefused: ['standsNot', 'failed'],
  '+elected-leader': ['leader', 'asking'],
  '-failover-abort-no-good-slave': ['noReplica', 'failed'],
  '-failover-abort-master-timeout': ['aborts', 'failed'],
  '-failover-abort-slave-timeout': ['aborts', 'failed'],
  manualFailoverTimedOut: ['aborts', 'failed'],
  writesPaused: ['pauses', 'frozen'],
  slotMigrationPaused: ['pauses', 'frozen'],
  slotsTakenOver: ['takesSlots', 'agreed'],
  slotMigrationFailed: ['stopsMigration', 'failed'],
  promoted: ['master', 'agreed'],
  becameMaster: ['master', 'agreed'],
  demoted: ['replica', 'ink'],
  becameReplica: ['replica', 'ink'],
  replicates: ['replica', 'ink'],
  clusterDown: ['clusterDown', 'failed'],
  clusterUp: ['clusterUp', 'agreed'],
  gaveUp: ['noAnswer', 'failed'],
  staleRead: ['stale', 'suspected'],
  '+tilt': ['tilt', 'suspected'],
};

/** Redis's names for the steps in which a failure is detected. */
const failureTerms: Partial<Readonly<Record<Note['type'], string>>> = {
  pfail: 'PFAIL',
  fail: 'FAIL',
  '+sdown': 'SDOWN',
  '+odown': 'ODOWN',
};

function describeNote(note: Note, words: Catalogue): readonly [text: string, RowTone] | null {
  const sequence = sequenceTextsOf(words);
  const eventTexts = sequence.events;
  if (note.type === 'voteRefused') return [sequence.refusals[note.why], 'quiet'];
  if (note.type === 'writeLost') return [eventTexts.keyLost(printable(note.key)), 'failed'];
  if (note.type === 'exited') return [eventTexts[exitEvents[note.how]](''), 'failed'];
  if (note.type === 'fail') {
    const { reports = 0, masters = 0 } = note.context ?? {};
    const text =
      reports > 0
        ? sequence.counted({ node: note.about, have: reports, masters })
        : eventTexts.declares(note.about);
    return note.by === 'message' ? null : [text, 'failed'];
  }
  if (note.type === '+sdown' && note.context?.isListedAsReplica)
    return [eventTexts.suspectsReplica(note.about), 'suspected'];
  // A SHUTDOWN succeeds without an answer.
  if (note.type === 'gaveUp' && note.context?.connection === 'closed') return null;
  const [event, tone] = noteEvents[note.type] ?? [];
  const node = 'about' in note ? note.about : 'master' in note ? note.master : '';
  return event && tone ? [eventTexts[event](node), tone] : null;
}

/**
 * Returns the processes that need a lane for this note: the small sides of a cut, or the node that is
 * declared failed.
 */
function processesConcerned(note: Note): readonly string[] {
  if (note.type === 'cut')
    return [note.from, note.to]
      .filter((side) => side.filter(isNodeName).length <= 2)
      .flat()
      .filter(isNodeName);
  return note.type === 'fail' || note.type === '+odown' ? [note.about] : [];
}

/** A diagram tells a heal as it tells a cut or a kill: without saying who did it, since a figure's reader did not. */
const withoutActor = (chapter: Chapter): Chapter =>
  chapter.summary.type === 'healed' ? { ...chapter, summary: { ...chapter.summary, by: 'world' } } : chapter;

function rowsForNote(
  { at, order, note, process }: TracedNote,
  chapter: Chapter | undefined,
  words: Catalogue,
): SequenceRow[] {
  const title = chapter && chapterText(withoutActor(chapter), words).title;
  if (title !== undefined && note.type !== 'writeLost')
    return [{ type: 'action', at, order, text: title, about: processesConcerned(note) }];
  const [text, tone] = describeNote(note, words) ?? [];
  const term = failureTerms[note.type];
  return text && tone
    ? [
        {
          type: 'event',
          at,
          order,
          lane: process,
          text: title ?? (term ? sequenceTextsOf(words).withTerm(text, term) : text),
          tone,
          notes: [note],
          about: processesConcerned(note),
        },
      ]
    : [];
}

/**
 * Returns the band that introduces a slot moved by redis-cli, if this message begins that move. Only one slot
 * is drawn, as an example of all.
 */
function slotExampleBand({ at, order, from, says }: TracedMessage, words: Catalogue): BandRow[] {
  const sequence = sequenceTextsOf(words);
  const [, slot] =
    /^CLUSTER SETSLOT (\d+) importing/i.exec(from === OPERATOR && 'text' in says ? says.text : '') ?? [];
  return slot ? [{ type: 'action', at, order: order - 0.1, text: sequence.eachSlot(slot) }] : [];
}

function rowForSyncStep({ at, order, process, type }: TracedSyncStep, words: Catalogue): EventRow {
  const sequence = sequenceTextsOf(words);
  return { type: 'event', at, order, lane: process, text: sequence.events[type](''), tone: 'ink', notes: [] };
}

/**
 * Returns the event for a chapter that has no notes: a condition, or lost keys. It is ordered after
 * everything else of its instant.
 */
function rowsForNotelessChapter(chapter: Chapter, { notes, messages }: Trace, words: Catalogue): EventRow[] {
  const { at, summary } = chapter;
  if (summary.type !== 'condition' && summary.type !== 'keysLost') return [];
  const before = [...notes, ...messages, ...messages.flatMap(({ arrived }) => arrived ?? [])];
  const order = before.reduce((last, each) => (each.at <= at ? Math.max(last, each.order) : last), 0) + 0.5;
  const text = chapterText(chapter, words).title;
  return [{ type: 'event', at, order, lane: summary.node, text, tone: 'failed', notes: [] }];
}

export function sequenceRowsOf(trace: Trace, chapters: readonly Chapter[], words: Catalogue): SequenceRow[] {
  const titles = new Map(
    chapters.flatMap((each) => (titledChapterTypes.has(each.summary.type) ? [[each.notes[0]?.n, each]] : [])),
  );
  return [
    ...trace.messages.map((message) => arrowOf(message, trace.until, words)),
    ...trace.messages.flatMap((message) => slotExampleBand(message, words)),
    ...trace.syncSteps.map((step) => rowForSyncStep(step, words)),
    ...trace.notes.flatMap((traced) => rowsForNote(traced, titles.get(traced.note.n), words)),
    ...chapters.flatMap((chapter) => rowsForNotelessChapter(chapter, trace, words)),
  ].toSorted((a, b) => a.order - b.order || a.at - b.at);
}
