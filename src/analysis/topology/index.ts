// What src/analysis/topology exports: the deployment that is read from what its servers print.
// Boundary: nothing else of this folder is imported from outside.
export { isTopology } from './read/beginning';
export { isSameDeployment, laterNames } from './read/sameDeployment';
export { withLaterText } from './read/supersede';
export { withoutSecrets } from './read/secrets';
export { readTopology } from './read/topology';
export { emptyServer, sources } from './topology';
export type {
  IgnoredFact,
  ManagedService,
  NoTopology,
  OpenSlot,
  Partition,
  Placement,
  Range,
  Refusal,
  Sentinel,
  Server,
  Settings,
  SourceName,
  Symptom,
  Topology,
  UnreadLine,
  UnreadReason,
  Watched,
} from './topology';
