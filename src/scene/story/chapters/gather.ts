// Gathers notes into chapters, in reading order. Pure.
import type { SummaryType } from '../../../i18n/chapters';
import type { Note } from '../../run';
import type { Gathered, ChapterContext } from './chapter';
import { beginning, isSetUp, learn } from './known';
import type { Known } from './known';
import { placeOf } from './place';
import type { Place } from './place';

/** After these chapters, repeated notes are news: a node that has come back can be suspected again. */
const isTurn = ({ type, notes: [first] }: Gathered): boolean =>
  type === 'healed' || first?.type === 'restarted' || first?.type === 'thawed';

/** Chapters that a note joins instead of beginning its own: the cluster is down because a node has failed. */
const explains: Partial<Record<SummaryType, readonly SummaryType[]>> = {
  uncovered: ['failed', 'promoted'],
  heardAgain: ['replaced'],
  master: ['chosen'],
  follows: ['replaced', 'chosen'],
  answered: ['asked'],
};
/** Notes join these chapters only if they are about the same process. */
const personal: ReadonlySet<SummaryType> = new Set<SummaryType>(['replaced', 'asked']);

/** The latest chapter that a note can join. */
function chapterFor(chapters: readonly Gathered[], { type, about }: Place): Gathered | null {
  if (type === 'action') return null;
  const others = explains[type] ?? [];
  for (const chapter of chapters.toReversed()) {
    const isSame = about === '' || chapter.about === about;
    if (chapter.type === type && isSame) return chapter;
    if (others.includes(chapter.type) && (isSame || !personal.has(chapter.type))) return chapter;
    if (isTurn(chapter) || (type === 'answered' && chapter.type === 'redirected')) return null;
  }
  return null;
}

/** An election that has timed out is over; the next attempt is a new chapter. */
const isOver = ({ notes }: Gathered): boolean => notes.at(-1)?.type === 'electionExpired';

const togetherUs = 1_000_000;

/** The same action on several processes at about the same time is one chapter. */
function sameAction(chapters: readonly Gathered[], { type, about }: Place, { at }: Note): Gathered | null {
  const last = chapters.at(-1);
  const isSame = type === 'action' && last?.type === type && last.about === about;
  return isSame && at - (last.notes.at(-1)?.at ?? 0) <= togetherUs ? last : null;
}

export function gather(notes: readonly Note[], world: ChapterContext): readonly Gathered[] {
  const known = beginning(world);
  const chapters: Gathered[] = [];
  for (const note of notes) {
    const place = placeOf(note, known);
    learn(known, note);
    if (isSetUp(known, note)) known.setUp.add(note.n);
    else if (place) add(chapters, note, place, known);
  }
  return chapters;
}

function add(chapters: Gathered[], note: Note, place: Place, { masters }: Known): void {
  const { type, about, joins } = place;
  const chapter = sameAction(chapters, place, note) ?? chapterFor(chapters, place);
  if (chapter && !isOver(chapter)) chapter.notes.push(note);
  else if (!joins) chapters.push({ type, about, notes: [note], masters: new Set(masters) });
}
