// Groups notes into chapters, and closes a chapter once another note of the same kind would mean a new event.
// Pure.
import type { NoteOf } from '../../i18n/catalogue';
import { secondsAndTenths } from '../../i18n/format';
import { OPERATOR } from '../../i18n/wire';
import type { Note } from '../state/run';
import { all, has } from './chapter';
import type { Gathered, NotedType } from './chapter';
import { isConversion } from './growth';
import { isAnotherMove, isLate, toldIn } from './late';
import { beginning, isSetUp, keyOf, learn } from './known';
import type { Known } from './known';
import { placesOf } from './place';
import type { ChapterPlace } from './place';

const doubts: readonly NotedType[] = ['suspected', 'failed', 'missed', 'down', 'stranded'];
/** The chapters about something that a process is doing. They close when it ends. */
const efforts: readonly NotedType[] = [
  'election',
  'ordered',
  'lead',
  'forced',
  'chosen',
  'copied',
  'replaced',
  'converted',
  'tilt',
];
const untilPromotion: readonly NotedType[] = [
  'election',
  'ordered',
  'followed',
  'told',
  'replaced',
  'converted',
  'copied',
];
/**
 * The chapters about consequences, which close at each fault or repair so that they can be reported again. A
 * repair also closes those about beliefs.
 */
const effects: readonly NotedType[] = ['lost', 'refused', 'stale', 'cleared', 'noneChosen', 'standsNot'];
const beliefs: readonly NotedType[] = [...doubts, 'unreached', 'oldAddress', 'minority', 'uncovered'];

/** Q7, Q10. The notes after which a sentinel is no longer a candidate for leader. */
const endsAttempt: ReadonlySet<Note['type']> = new Set([
  '-failover-abort-not-elected',
  '+switch-master',
  '+reset-master',
  '-monitor',
]);

const those =
  (name: string, ...types: readonly NotedType[]) =>
  (chapter: Gathered) =>
    chapter.about === name && types.includes(chapter.type);
const isWait = (chapter: Gathered): boolean =>
  chapter.type === 'election' && !has(chapter, 'electionStarted');

const waitOf =
  (note: Note) =>
  (chapter: Gathered): boolean =>
    isWait(chapter) && chapter.notes.some(({ process }) => process === note.process);
const electionOf =
  (note: Note) =>
  (chapter: Gathered): boolean =>
    those(note.process, 'election')(chapter) || waitOf(note)(chapter);

/**
 * Whether a chapter must close at a fault that hits these processes. The fault's consequences must not join a
 * chapter that comes before it.
 */
const mayFollowFault = ({ type, about }: Gathered, hit: readonly string[]): boolean =>
  effects.includes(type) ||
  type === 'minority' ||
  type === 'uncovered' ||
  ((type === 'suspected' || type === 'missed') && hit.includes(about));

const stopsOperator = ({ type, process }: Note): boolean => type === 'killed' && process === OPERATOR;
const isOperatorsWork = (chapter: Gathered, { byHand }: Known): boolean =>
  all(chapter, 'slotOpened', 'slotsAssigned', 'migrationFailed').some(
    ({ causes }) => !causes.some((n) => byHand.has(n)),
  );

/**
 * Returns a test for the slot-move chapters that this note of redis-cli closes, or null. Each run of
 * redis-cli has its own move. What a stopped run had sent still arrives, and is not part of the next.
 */
function endedByOperator(note: Note): ((chapter: Gathered) => boolean) | null {
  if (note.type === 'operatorDone' || stopsOperator(note)) return ({ type }) => type === 'moved';
  return note.type === 'command' && note.process === OPERATOR
    ? ({ type, notes }) => type === 'moved' && !notes.some(({ context }) => context?.isOperating)
    : null;
}

/** Returns a test for the chapters that this note closes, or null if it closes none. */
function endedBy(note: Note): ((chapter: Gathered) => boolean) | null {
  switch (note.type) {
    case 'killed':
    case 'unplugged':
    case 'exited':
      return (chapter) =>
        mayFollowFault(chapter, [note.process]) ||
        those(note.process, ...efforts)(chapter) ||
        waitOf(note)(chapter);
    case 'frozen':
      return (chapter) => mayFollowFault(chapter, [note.process]);
    case 'cut':
      return (chapter) => chapter.type === 'unreached' || mayFollowFault(chapter, [...note.from, ...note.to]);
    case 'restarted':
    case 'thawed':
    case 'healed':
      return ({ type }) => type === 'resumed' || effects.includes(type) || beliefs.includes(type);
    case 'pfail':
    case '+sdown':
      return (chapter) =>
        those(note.about, 'cleared')(chapter) ||
        (those(note.about, 'replaced')(chapter) && has(chapter, 'demoted'));
    case 'pfailCleared':
    case '-sdown':
      return those(note.about, ...doubts);
    case 'failCleared':
      return (chapter) =>
        those(note.about, ...doubts)(chapter) ||
        ((isWait(chapter) || those(note.process, 'election')(chapter)) &&
          chapter.notes[0].context?.master === note.about);
    case 'clusterDown':
      return ({ type }) => type === 'resumed';
    case 'clusterUp':
      return ({ type }) => type === 'minority' || type === 'uncovered';
    case 'electionRefused':
    case 'electionScheduled':
      return those(note.process, 'election');
    case 'manualFailoverStarted':
      return waitOf(note);
    case 'electionAbandoned':
    case 'electionExpired':
    case 'replicates':
    case 'nodeReset':
    case 'leftShard':
    case 'replicaMigrated':
      return electionOf(note);
    case 'manualFailoverTimedOut':
      return note.context?.isMasterFailed ? null : electionOf(note);
    case 'promoted':
    case 'becameMaster':
      return those(note.process, ...untilPromotion);
    case 'becameReplica':
      return those(note.process, 'replaced', 'converted');
    case '+try-failover':
      return those(note.process, note.context?.isManual ? 'lead' : 'forced', 'chosen');
    default:
      return endsAttempt.has(note.type) ? those(note.process, 'lead') : null;
  }
}

/**
 * Whether a note may join an open chapter. The same action on several processes is one chapter only if all
 * have the same displayed time.
 */
function mayJoin(chapters: readonly Gathered[], chapter: Gathered, note: Note, { byHand }: Known): boolean {
  const isSameTime = (): boolean => secondsAndTenths(note.at) === secondsAndTenths(chapter.notes[0].at);
  if (chapter.type === 'action') return chapter === chapters.at(-1) && isSameTime();
  if (chapter.type === 'moved') return !isAnotherMove(chapter, note, byHand);
  return chapter.type !== 'forgotten' || !note.causes.some((n) => byHand.has(n)) || isSameTime();
}

function keepOpen({ open }: Known, chapter: Gathered): void {
  const before = open.get(keyOf(chapter));
  if (before) before.isOpen = false;
  open.delete(keyOf(chapter));
  open.set(keyOf(chapter), chapter);
}

/**
 * Adds a note to the chapter at `place`, beginning a new one if needed. Returns false if the place requires
 * an open chapter and there is none.
 */
function add(chapters: Gathered[], note: Note, place: ChapterPlace, state: Known): boolean {
  const { type, about, how, renames } = place;
  const chapter = how === 'begins' ? undefined : state.open.get(keyOf(place));
  const fitting = chapter && mayJoin(chapters, chapter, note, state) ? chapter : undefined;
  const target = fitting && (toldIn(fitting, note) ?? (isLate(fitting, note) ? undefined : fitting));
  if (chapter && target) {
    target.notes.push(note);
    if (renames === undefined) return true;
    state.open.delete(keyOf(chapter));
    chapter.about = renames;
    keepOpen(state, chapter);
    return true;
  }
  if (how === 'joins') return false;
  const begun: Gathered = {
    type,
    about,
    notes: [note],
    isOpen: true,
    ...(fitting && { continues: fitting }),
  };
  chapters.push(begun);
  keepOpen(state, begun);
  return true;
}

/**
 * Adds a failure of redis-cli --cluster, or any end of its `fix`, to the chapter of its command. It does so
 * even if the note also ends the chapter of a move.
 */
function addOutcome(chapters: readonly Gathered[], end: NoteOf<'operatorDone'>): void {
  const isItsCommand = ({ type, notes: [first] }: Gathered): boolean =>
    type === 'did' &&
    first.type === 'command' &&
    (first.argv.includes('fix') || !end.ok) &&
    end.causes.includes(first.n);
  chapters.findLast(isItsCommand)?.notes.push(end);
}

/**
 * Clears `isOperating` on a slot that the user assigned by hand. A redis-cli --cluster that happens to be
 * running has not moved it.
 */
const withoutBystander = (note: Note, { byHand }: Known): Note =>
  note.type === 'slotsAssigned' && note.context?.isOperating && note.causes.some((n) => byHand.has(n))
    ? { ...note, context: { ...note.context, isOperating: false } }
    : note;

/** Whether the note is a heal while nothing was cut. It changes nothing, so the story ignores it. */
export const isIdleHeal = (note: Note): boolean => note.type === 'healed' && note.idle === true;

/** Groups the notes into chapters, in order. `scripted` has the instants (µs) of the preset's own actions. */
export function gather(notes: readonly Note[], scripted: ReadonlySet<number>): readonly Gathered[] {
  let state = beginning(scripted);
  const chapters: Gathered[] = [];
  for (const original of notes) {
    if (isIdleHeal(original)) continue;
    if (isConversion(original)) state = { ...beginning(scripted), asked: state.asked, open: state.open };
    const note = withoutBystander(original, state);
    if (isSetUp(state, note)) state.setUp.add(note.n);
    else placesOf(note, state).some((place) => add(chapters, note, place, state));
    if (note.type === 'operatorDone') addOutcome(chapters, note);
    learn(state, note);
    const isClosed = endedByOperator(note) ?? endedBy(note);
    if (!isClosed) continue;
    for (const [key, chapter] of state.open) {
      if (!isClosed(chapter)) continue;
      if (stopsOperator(note) && isOperatorsWork(chapter, state)) chapter.isStopped = true;
      chapter.isOpen = false;
      state.open.delete(key);
    }
  }
  return chapters;
}
