// The entry of the audit's reader, which parses the output of real servers into a topology.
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
export type * from './symptomTypes';
export type * from './topology';
