// What this folder exports: the deployment that is read from what its servers print.
// Boundary: nothing else of this folder is imported from outside.
export { isTopology } from './text/beginning';
export {
  hasStamp,
  isGzip,
  isLog,
  MOST_LOG_BYTES,
  readLogOrText,
  REDIS_PROGRAM,
  REDIS_WORDS,
  STAMP,
  stampIn,
} from './text/logText';
export { isSameDeployment, laterNames } from './pastes/sameDeployment';
export { withLaterText } from './pastes/supersede';
export { listensAt } from './sentinel/watchedNodes';
export { withoutSecrets } from './text/secrets';
export { bareMasters, failsNow } from './cluster/clusterCounts';
export { readTopology } from './readTopology';
export { emptyServer, sources } from './topology';
export type * from './noTopology';
export type * from './topology';
