// The entry of the log reader, which turns the logs of real servers into a story: processes, events and
// outcomes. picture.ts draws it.
// Boundary: it reports only what the lines say. It gives no advice, and runs no simulation.
export { withLoggedReasons } from './loggedReasons';
export { buildLogDiagram, splitLaneName } from './diagram';
export type { LogDiagramRow } from './diagram';
export { scanLogs, separateLogsFromOutput } from './scan';
export type { ScannedLog } from './scan';
export { buildLogStory } from './buildStory';
export {
  formatLogDay,
  logTexts,
  formatStoryCaveats,
  formatEventSentence,
  formatOutcomeText,
  formatLogTime,
  formatOutcomeTitle,
} from './texts';
export type { LogTexts } from './texts/types';
export { addWatchedNodesToModel, addWatchedNodesToStory } from './watchedNodes';
export type { QuotedLine, LogStory } from './types';
