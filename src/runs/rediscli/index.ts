// How redis-cli reads and prints, for everything that shows or takes command lines.
export { formatReply } from '../../engine/printing';
export type { Reply } from './reply';
export { quoteArgument, splitArguments } from '../../engine/quoting';
export { screenText, showNotes } from './screen';
export type { Screen, ScreenLine, Screens, Texts } from './screen';
export { openingLine } from './openingLine';
