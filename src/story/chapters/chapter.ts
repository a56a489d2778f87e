// A chapter of the story: notes that belong together, told in one sentence. It says what was true at the time of its notes.
import type { ChapterSummary, SummaryOf, SummaryType } from '../../i18n/chapters';
import type { LoadSummary } from '../../i18n/load';
import type { Note, NoteType } from '../state/run';
import { inOrder } from '../../engine/names';

export interface Chapter {
  /** Stays the same while the chapter grows. */
  readonly key: string;
  readonly at: number;
  /** Empty for a server's condition and for lost initial keys, which make no notes. */
  readonly notes: readonly Note[];
  readonly summary: ChapterSummary;
}

/** The kinds of chapter that are made of notes. */
export type NotedType = Exclude<SummaryType, 'condition' | 'keysLost' | 'growth' | LoadSummary['type']>;

/** A chapter while its notes are gathered. */
export interface Gathered {
  readonly type: NotedType;
  /** Usually a process. A note about another one begins a new chapter. */
  about: string;
  readonly notes: [Note, ...Note[]];
  /** More notes may join it. */
  isOpen: boolean;
  /** The chapter tells of a move by redis-cli, which was killed during it. */
  isStopped?: true;
  /** The chapter that tells the same of other processes, and was too long ago for these notes. */
  readonly continues?: Gathered;
}

/** `scripted` has the instants (µs) of the actions that come with the preset. Null: there is nothing to tell. */
export type Summarize<K extends NotedType> = (
  chapter: Gathered,
  scripted: ReadonlySet<number>,
) => Omit<SummaryOf<K>, 'type'> | null;
export type Summarizers<T extends NotedType> = { readonly [K in T]: Summarize<K> };

export const all = <K extends NoteType>(
  { notes }: Gathered,
  ...types: readonly K[]
): (Note & { readonly type: K })[] =>
  notes.filter((note): note is Note & { readonly type: K } => types.some((type) => type === note.type));
export const has = ({ notes }: Gathered, type: NoteType): boolean => notes.some((note) => note.type === type);
/** Each name once, n2 before n10. */
export const distinct = (names: readonly string[]): string[] => [...new Set(names)].toSorted(inOrder);
export const processesOf = (notes: readonly Note[]): string[] =>
  distinct(notes.map(({ process }) => process));
