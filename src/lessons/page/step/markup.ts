// Reads the Markdown of the open lesson: with the parser, or from what the build has prepared for the tour.
import { markupReader, preparedParser } from '../../format/markup.ts';
import { preparedTour } from '../../preparedTour.ts';
import { loadedLessonTools } from '../lazyLessonTools.tsx';

const parsePrepared = preparedParser(preparedTour?.markup ?? []);

export const { parseBlocks, parseLines, plainText } = markupReader((...given) =>
  (loadedLessonTools()?.parseMarkdown ?? parsePrepared)(...given),
);
