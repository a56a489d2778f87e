// The followed key in the story: a SET of it is told as such, and what became of its value gets a chapter. Pure.
import type { Catalogue } from '../../i18n';
import type { Spread } from '../../i18n/key';
import type { KeyView } from '../../worker/key/keyView';
import type { Fate } from '../../worker/key/ownWrites';
import type { Note } from '../run';
import type { Chapter } from '../story/chapters';
import type { ChapterText } from '../story/chapters/text';
import { actingCopy, isAbout, isSet, spreadOf } from './news';
import { keyText, valueText } from './text';

export interface SetChapter {
  readonly key: string;
  readonly value: string;
  readonly node: string;
  readonly slot: number | null;
  /** Who has the value now, as long as it is the key's present one. */
  readonly spread: Spread | null;
}

export const isKeyChapter = ({ summary, notes: [note] }: Chapter, { key }: KeyView): boolean =>
  summary.type === 'asked' && note !== undefined && isAbout(note, key);

/** Null unless the chapter tells of a person's SET of the key that was answered with OK. */
export function setChapterOf(chapter: Chapter, view: KeyView, notes: readonly Note[]): SetChapter | null {
  const { summary, notes: own } = chapter;
  const [command] = own;
  if (summary.type !== 'asked' || summary.by !== 'you' || !command) return null;
  if (!isAbout(command, view.key) || !isSet(command)) return null;
  const selects = (note: Note): boolean =>
    note.type === 'command' && note.process === command.process && /^select$/i.test(note.argv[0] ?? '');
  if (notes.some((note) => note.n < command.n && selects(note))) return null; // perhaps another database
  const reply = notes.find((note) => note.type === 'reply' && note.causes.includes(command.n));
  if (reply?.type !== 'reply' || reply.reply.type !== 'simple' || reply.reply.text !== 'OK') return null;
  const { write, master, slot } = view;
  const isPresent =
    write?.value && write.causes.includes(command.n) && master === reply.from && actingCopy(view)?.isOwn;
  return {
    key: keyText(view.key),
    value: valueText({ type: 'string', elements: [[command.argv[2] ?? '']], count: 1 }),
    node: reply.from,
    slot,
    spread: isPresent ? spreadOf(view, master) : null,
  };
}

export function setText(set: SetChapter, { key: texts }: Catalogue): ChapterText {
  const { title, line } = texts.chapters.set(set);
  return { title, line: set.spread ? `${line} ${texts.spread(set.spread)}` : line };
}

export function fateText({ type, node, value, isOk, ttl }: Fate, key: string, words: Catalogue): ChapterText {
  const { chapters } = words.key;
  const of = { key: keyText(key), node, isOk, ttl };
  return value ? chapters[type]({ ...of, value: valueText(value) }) : chapters.lostDeletion(of);
}

/** Chapters and fates in reading order. Within one instant, a fate stands before the chapters that begin with later notes. */
export function withFates(chapters: readonly Chapter[], view: KeyView | null): readonly (Chapter | Fate)[] {
  if (!view?.fates.length) return chapters;
  const entries: (Chapter | Fate)[] = [...chapters];
  for (const fate of view.fates) {
    const next = chapters.find(
      ({ at, notes }) => at > fate.at || (at === fate.at && (notes[0]?.n ?? 0) > fate.n),
    );
    entries.splice(next ? entries.indexOf(next) : entries.length, 0, fate);
  }
  return entries;
}
