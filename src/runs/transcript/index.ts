// What src/runs/transcript exports: read, run, print and copy transcripts. Source: the transcript format.
export { isWrongAction, readAction } from './actionJson';
export { copyRun } from './copy';
export { beginsWithWorld, unfenced } from './fenced';
export { headlineAt, markNamed, marksOf, orMarks } from './marks';
export type { Mark } from './marks';
export { endToJson, isNoteType, noteToJson, printNote } from './notes';
export { describeHint, hintsOnConfig, hintsOnWorld } from './hints';
export { outputLimitsOfCommand, outputLimitsOfConfig } from './outputLimits';
export type { Hint } from './hints';
export { linesOf, parseTranscript } from './parse';
export { parseInteger, parseTime, printTime } from './quantities';
export { resultBlock, runTranscript } from './run';
export type { FinishedTranscript } from './run';
export { describeMistake, isMistake } from './script';
export { describeNotText, isNotText, markedEncodingOf, readText } from './saved';
export type { Encoding, NotTextReason } from './saved';
export { parseActionLine, parseTimed, printTimed } from './timed';
export type { Line, LineHint, Mistake, Script, Statement, Triple, SeededWorld } from './script';
