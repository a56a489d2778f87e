// What lessons use and the prepared tour does not: their parsers, their links, the terminal, and the glossary
// for the terms in their text.
// Boundary: lazyLessonTools.tsx loads this file.
export { glossaryOf } from '../../i18n/glossary/glossaries.ts';
export { classTextsOf } from '../../i18n/lazy/class.ts';
export { parseMarkdown } from '../format/markdown.ts';
export { parseLesson } from '../format/parse.ts';
export { restsOf } from '../play/rest.ts';
export { lengthOf, lineOf, scriptOf } from '../play/script.ts';
export { actionsOf, hasTerminal, lengthsFrom } from '../play/solution.ts';
export { printLessonLink } from '../../runs/share/codec.ts';
export { readLink } from '../../runs/share/readLink.ts';
export { readLessonLink } from '../../runs/share/unpack.ts';
export { runTranscriptInBackground } from '../../worker/page/backgroundJobs.ts';
export { startsWithRedisCommand } from '../../web/panels/terminal/screens.ts';
export { handedInLinkOf } from './student/handedInLink.ts';
export { StepTerminal } from './task/StepTerminal.tsx';
