// The words of a chapter. Pure.
import type { ChapterTexts, Telling } from '../../../i18n/chapters';

export interface Told {
  readonly title: string;
  readonly line: string;
}

/** The table has texts for each type of chapter, but the compiler cannot follow that. */
export function toldOf({ telling }: { readonly telling: Telling }, { tellings }: ChapterTexts): Told {
  const { title, line } = tellings[telling.type] as {
    readonly title: (of: Telling) => string;
    readonly line?: (of: Telling) => string;
  };
  return { title: title(telling), line: line?.(telling) ?? '' };
}
