// The words of a chapter. Pure.
import type { ChapterTexts, ChapterSummary } from '../../../i18n/chapters';

export interface ChapterText {
  readonly title: string;
  readonly line: string;
}

/** The table has texts for each type of chapter, but the compiler cannot follow that. */
export function chapterText(
  { summary }: { readonly summary: ChapterSummary },
  { summaries }: ChapterTexts,
): ChapterText {
  const { title, line } = summaries[summary.type] as {
    readonly title: (of: ChapterSummary) => string;
    readonly line?: (of: ChapterSummary) => string;
  };
  return { title: title(summary), line: line?.(summary) ?? '' };
}
