// What this folder exports: the deployment that is read from what its servers print.
// Boundary: nothing else of this folder is imported from outside.
export { isTopology } from './beginning';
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
} from './logText';
export { isSameDeployment, laterNames } from './sameDeployment';
export { withLaterText } from './supersede';
export { withoutSecrets } from './secrets';
export { bareMasters, failsNow } from './clusterCounts';
export { readTopology } from './readTopology';
export { emptyServer, sources } from './topology';
export type * from './noTopology';
export type * from './topology';
