// The tour and its runs, for the build of the page.
import { languageCodes } from '../runs/languages.ts';
import type { Language } from '../runs/languages.ts';
import { describeMistake, isMistake, runTranscript } from '../runs/transcript/index.ts';
import { builtInLesson } from './builtIn.ts';
import { parseBlocks } from './format/markdown.ts';
import { element } from './format/markup.ts';
import type { PreparedMarkup } from './format/markup.ts';
import { tableIn } from './format/table.ts';
import type { Lesson, Part } from './lesson.ts';
import { restsOf } from './play/rest.ts';
import { scriptOf } from './play/script.ts';
import type { PartRun, PreparedTour } from './preparedTour.ts';

export const tourIn = (language: Language): Lesson => builtInLesson(language, 'tour');

function runOf(part: Part): PartRun {
  const script = scriptOf(part, { steps: part.steps.length });
  if (isMistake(script)) throw new Error(`the tour cannot be read: ${describeMistake(script)}`);
  const finished = runTranscript(script);
  if (isMistake(finished)) throw new Error(`the tour does not run: ${describeMistake(finished)}`);
  const { triple, instants, acted, processes, missed } = finished;
  return { triple, instants, acted, processes, missed, rests: restsOf(part, script, finished) };
}

/** Returns the pieces in which a card's passage is shown: its paragraphs, and the cells of its tables. */
const piecesOf = (passage: string): readonly string[] =>
  passage.split('\n\n').flatMap((paragraph) => {
    const table = tableIn(paragraph);
    return table ? [table.head, ...table.rows].flat() : paragraph;
  });

/** Returns each text of a tour that the page reads as Markdown. */
export const markdownIn = ({ title, parts }: Lesson): readonly string[] => [
  title,
  ...parts
    .flatMap((part) => [
      part.title ?? [],
      ...part.steps.map(({ text, because, does, isCard }) => [
        ...text,
        ...because,
        ...(isCard ? [...text, ...because].flatMap(piecesOf) : []),
        ...(does?.label ? [does.label] : []),
      ]),
    ])
    .flat(),
];

export const prepareMarkup = (): PreparedMarkup =>
  [...new Set(languageCodes.map(tourIn).flatMap(markdownIn))]
    .map((text) => [text, parseBlocks([text])] as const)
    .filter(([text, blocks]) => JSON.stringify(blocks) !== JSON.stringify([element('p', [text])]));

export const prepareTour = (): PreparedTour => ({
  lessons: { en: tourIn('en'), ko: tourIn('ko') },
  runs: tourIn('en').parts.map(runOf),
  markup: prepareMarkup(),
});
