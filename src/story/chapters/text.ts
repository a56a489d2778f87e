// The words of a chapter. Pure.
import { noteText, plain } from '../../i18n';
import type { Catalogue } from '../../i18n';
import { whoOf } from '../../i18n/who';
import type { Chapter } from './chapter';
import type { ChapterSummary } from '../../i18n/chapters';

export interface ChapterText {
  readonly title: string;
  readonly line: string;
}

/** A node id, also one that the end of a long command has cut short. */
const NODE_ID = /\b([\da-f]{8})(?:[\da-f]{32}\b|[\da-f]{12,31}…)/g;

const withShortIds = (title: string): string => title.replace(NODE_ID, '$1…');

/** The table has texts for each type of chapter, but the compiler cannot follow that. */
export function chapterText({ summary, notes: [note] }: Chapter, words: Catalogue): ChapterText {
  if (summary.type === 'did')
    return {
      title: note
        ? withShortIds(
            words.whole(
              summary.isScripted ? words.scenario : whoOf(words, note),
              plain(noteText(words, note)),
            ),
          )
        : '',
      line: summary.outcome ? words.chapters.operatorOutcomes[summary.outcome] : '',
    };
  const { summaries } = words.chapters;
  const { title, line } = summaries[summary.type] as {
    readonly title: (of: ChapterSummary) => string;
    readonly line?: (of: ChapterSummary) => string;
  };
  return { title: withShortIds(title(summary)), line: line?.(summary) ?? '' };
}
