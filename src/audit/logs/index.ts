// The entry of the log reader, which turns the logs of real servers into a story: processes, events and
// outcomes. picture.ts draws it.
// Boundary: it reports only what the lines say. It gives no advice, and runs no simulation.
export { withLoggedReasons } from './beside';
export { diagramOf, piecesOf } from './diagram';
export type { Diagram, Row } from './diagram';
export { scan, separate } from './scan';
export type { Scanned } from './scan';
export { storyOf } from './story';
export { dayOf, logTexts, remarksOn, sentenceOf, textOf, timeOf, titleOf } from './texts';
export type { LogTexts } from './texts/shape';
export { modelBesideLogs, storyBesideOutput } from './watchedNodes';
export type { Outcome, Quoted, Story, StoryEvent } from './types';
