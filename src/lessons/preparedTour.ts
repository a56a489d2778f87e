// The tour, parsed and run in advance. With it a beginner waits for no parser and no second worker.
// Boundary: only the site's build fills this file in (scripts/vite/firstScreen.ts), with `prepareTour` of tour.ts.
// Anywhere else the page reads and runs the tour like any other lesson.
import type { Language } from '../runs/languages.ts';
import type { FinishedTranscript } from '../runs/transcript/index.ts';
import type { PreparedMarkup } from './format/markup.ts';
import type { Lesson } from './lesson.ts';

/** What came of running the transcript of a lesson's part. */
export interface PartRun extends Pick<
  FinishedTranscript,
  'triple' | 'instants' | 'acted' | 'processes' | 'missed'
> {
  /** The instant (µs) that is shown before each step of the part, and last the one after all of them. */
  readonly rests: readonly number[];
}

export interface PreparedTour {
  readonly lessons: Readonly<Record<Language, Lesson>>;
  /** The run of each part, with all its steps and its own seed. It is the same in every language. */
  readonly runs: readonly PartRun[];
  /** The tour's Markdown in all languages, parsed. */
  readonly markup: PreparedMarkup;
}

export const preparedTour = null as PreparedTour | null;
