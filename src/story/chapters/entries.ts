// Builds the list that the story shows: always the actions and outcomes, and the steps between them while
// they are recent. Pure.
import type { RedisTerm } from '../../i18n/texts/story/chapters.ts';
import type { SetChapter } from '../../i18n/texts/story/key.ts';
import type { KeyView } from '../../worker/key/keyView.ts';
import type { KeyEvent } from '../../worker/key/keyRecord.ts';
import { setChapterOf, withKeyEvents } from './keyChapters.ts';
import { chapterTraits } from './kinds.ts';
import { groupOwnKeyChanges } from './ownKeyEvents.ts';
import type { OwnKeyGroup } from './ownKeyEvents.ts';
import { redisTermOf } from './terms.ts';
import type { Note } from '../state/run.ts';
import type { Chapter } from './index.ts';

type EntryWeight = 'action' | 'outcome' | 'step';

/** One item in the story's list: a chapter, or an event of the user's keys. */
export interface StoryEntry {
  readonly key: string;
  readonly of: Chapter | KeyEvent;
  readonly weight: EntryWeight;
  /** The details of the user's SET of the followed key, if this entry is shown as that SET. */
  readonly set?: SetChapter;
  /**
   * The group of changes to the user's keys that this entry reports. Absent if the entry is only about the
   * followed key.
   */
  readonly group?: OwnKeyGroup;
  /** Redis's own term for the chapter, such as PFAIL. Only the first entry with that term has it. */
  readonly term?: RedisTerm;
}

/**
 * Whether a chapter without a fixed weight is an intermediate step. A failed attempt is an outcome, since it
 * explains why nothing more has happened.
 */
function isStep({ summary, at }: Chapter, chapters: readonly Chapter[]): boolean {
  switch (summary.type) {
    case 'loaded': // a full copy has replaced those keys
      return chapters.some(
        (later) => later.at >= at && later.summary.type === 'copied' && later.summary.node === summary.node,
      );
    case 'election':
    case 'lead':
      return summary.step !== 'expired';
    case 'ordered':
      return !summary.timedOut;
    case 'copied':
      return !summary.unreadable && summary.drops === 0 && !summary.isPastBacklog;
    case 'redirected':
      return summary.isWorkload;
    default:
      return false;
  }
}

const weightOf = (chapter: Chapter, chapters: readonly Chapter[]): EntryWeight =>
  chapterTraits[chapter.summary.type].weight ?? (isStep(chapter, chapters) ? 'step' : 'outcome');

/**
 * Returns the entries with `set` added to the entry of the SET command `asked`. If the SET was redirected,
 * the entry of its answer gets `set` instead, because only then was the value written.
 */
function withSet(entries: readonly StoryEntry[], asked: Chapter, set: SetChapter): readonly StoryEntry[] {
  const n = asked.notes[0]?.n;
  const commandEntries = entries.filter(
    ({ of }) =>
      of === asked ||
      ('summary' in of &&
        (of.summary.type === 'redirected' || of.summary.type === 'answered') &&
        of.notes[0]?.causes.some((cause) => cause === n)),
  );
  const answer = commandEntries.find(({ of }) => 'summary' in of && of.summary.type === 'answered');
  if (!answer) return entries.map((entry) => (entry.of === asked ? { ...entry, set } : entry));
  const { otherClient: _, ...rest } = set; // the command's own chapter names the client and the slot
  return entries.map((entry): StoryEntry => {
    if (entry === answer) return { ...entry, set: { ...rest, slot: null } };
    return commandEntries.includes(entry)
      ? { ...entry, weight: entry.of === asked ? 'action' : 'step' }
      : entry;
  });
}

/**
 * Groups the moves and lost writes of the user's keys, and leaves out groups that are only about the followed
 * key.
 */
function ownKeyGroupsOf(chapters: readonly Chapter[], view: KeyView | null): readonly OwnKeyGroup[] {
  const actionNotes = chapters.flatMap(({ summary, notes: [first] }) =>
    first && chapterTraits[summary.type].weight === 'action' ? first.n : [],
  );
  return groupOwnKeyChanges(view?.own?.changes ?? [], actionNotes).filter(({ changes }) =>
    changes.some(({ key }) => key !== view?.key),
  );
}

/**
 * Returns the key events to list in the story, in order of time: the last change of each group, and the
 * followed key's events that are in no group.
 */
function keyEventsOf(view: KeyView, groups: readonly OwnKeyGroup[]): readonly KeyEvent[] {
  const grouped = groups.flatMap(({ changes }) => changes).filter(({ key }) => key === view.key);
  const rest = view.fates.filter(
    (fate) => !grouped.some(({ type, n }) => type === fate.type && n === fate.n),
  );
  return [...rest, ...groups.map(({ last }) => last)].toSorted((a, b) => a.at - b.at);
}

/** Returns the items of the story's list: the chapters, merged with the events of the user's keys. */
export function storyEntriesOf(
  chapters: readonly Chapter[],
  view: KeyView | null,
  notes: readonly Note[],
): readonly StoryEntry[] {
  const groups = ownKeyGroupsOf(chapters, view);
  const terms = chapters.map(({ summary }) => redisTermOf(summary));
  const plain = withKeyEvents(chapters, view && { fates: keyEventsOf(view, groups) }).map(
    (of): StoryEntry => {
      if ('summary' in of) {
        const term = redisTermOf(of.summary);
        const isFirst = term !== null && chapters[terms.indexOf(term)] === of;
        return { key: of.key, of, weight: weightOf(of, chapters), ...(isFirst && { term }) };
      }
      const group = groups.find(({ last }) => last === of);
      return {
        key: `fate ${group?.id ?? `${of.type} ${of.n}`}`,
        of,
        weight: 'outcome',
        ...(group && { group }),
      };
    },
  );
  return chapters.reduce<readonly StoryEntry[]>((entries, chapter) => {
    const set = view && setChapterOf(chapter, view, notes);
    return set ? withSet(entries, chapter, set) : entries;
  }, plain);
}

/**
 * How many of the latest intermediate steps the story's list shows before it folds older ones away. A
 * Sentinel failover has this many, so it is shown whole.
 */
const MAX_UNFOLDED_STEPS = 5;

/**
 * Returns the entries without old intermediate steps: all before the last action, and all but the latest few
 * after it. Entries whose key is in `kept` stay.
 */
export function foldOldSteps(
  entries: readonly StoryEntry[],
  kept: ReadonlySet<string>,
): readonly StoryEntry[] {
  const latest = entries
    .slice(entries.findLastIndex(({ weight }) => weight === 'action') + 1)
    .filter(({ weight }) => weight === 'step')
    .slice(-MAX_UNFOLDED_STEPS);
  const shown = entries.filter(
    (entry) => entry.weight !== 'step' || latest.includes(entry) || kept.has(entry.key),
  );
  return entries.length - shown.length > 1 ? shown : entries; // the button would take the place of a single one
}

/** Whether the chapter tells that the user has stopped or started a process, or has cut or healed the network. */
export const isUsersFaultOrRepair = ({ summary }: Chapter): boolean =>
  'by' in summary && summary.by === 'you' && ['action', 'cut', 'healed'].includes(summary.type);
