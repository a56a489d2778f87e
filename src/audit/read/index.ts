// The entry of the audit's reader, which parses the output of real servers into a topology.
export { looksLikeServerOutput } from './text/detectOutput';
export {
  hasLogStamp,
  isGzip,
  looksLikeLog,
  MAX_LOG_BYTES,
  decodeLogOrText,
  REDIS_PROGRAM,
  REDIS_MESSAGE_STARTS,
  LOG_STAMP,
  indexOfLogStamp,
} from './text/logText';
export { isSameDeployment, mapServerNames } from './pastes/sameDeployment';
export { appendLaterPaste } from './pastes/supersede';
export { listensAt } from './sentinel/watchedNodes';
export { withoutSecrets } from './text/secrets';
export { minMastersWithoutReplica, isClusterFailing } from './cluster/clusterCounts';
export { readTopology } from './readTopology';
export { emptyServer } from './topology';
export type * from './noTopology';
export type * from './symptomTypes';
export type * from './topology';
