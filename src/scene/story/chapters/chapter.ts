// A chapter of the story: notes that belong together, told in one sentence. Boundary: types only.
import type { ChapterSummary, SummaryType } from '../../../i18n/chapters';
import type { Note } from '../../run';

/** Facts that are not in the notes. */
export interface ChapterContext {
  /** The masters at the beginning of the run, and the master of each replica. */
  readonly masters: readonly string[];
  readonly follows: ReadonlyMap<string, string>;
  /** Instants (µs) of the actions that come with the preset. */
  readonly scripted: ReadonlySet<number>;
}

/** A chapter while its notes are gathered. */
export interface Gathered {
  readonly type: SummaryType;
  /** The process that it is about. A note about another one begins a new chapter. */
  readonly about: string;
  readonly notes: Note[];
  /** Masters with slots at its beginning. */
  readonly masters: ReadonlySet<string>;
}

export interface Chapter {
  /** Stays the same while the chapter grows. */
  readonly key: string;
  readonly at: number;
  readonly notes: readonly Note[];
  readonly summary: ChapterSummary;
}
