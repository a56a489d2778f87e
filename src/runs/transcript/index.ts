// What src/runs/transcript exports: read, run, print and copy transcripts. Source: the transcript format.
export { isWrongAction, readAction } from './actionJson';
export type { WrongAction } from './actionJson';
export { copyRun } from './copy';
export { beginsWithWorld, unfenced } from './fenced';
export { endToJson, isNoteType, noteToJson, printNote } from './notes';
export { describeHint, hintsOn, hintsOnConfig, hintsOnWorld } from './hints';
export type { Hint } from './hints';
export { linesOf, parseTranscript } from './parse';
export { parseInteger, parseTime, printStamp, printTime } from './quantities';
export { resultBlock, runTranscript } from './run';
export type { Finished, RunOptions } from './run';
export { describeMistake, isMistake } from './script';
export { describeNotText, isNotText, readText } from './saved';
export type { NotText } from './saved';
export { parseServer, printServer } from './servers';
export { parseTimed, printTimed } from './timed';
export type { Line, LineHint, Mistake, Script, Statement, Triple, SeededWorld } from './script';
