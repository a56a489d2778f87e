// What lessons use and a tour does not: the terminal, and the glossary for the terms in their text.
// Boundary: lazyLessonTools.tsx loads this file.
export { glossaryOf } from '../../../i18n/glossary/glossaries';
export { startsWithRedisCommand } from '../terminal/screens';
export { StepTerminal } from './task/StepTerminal';
