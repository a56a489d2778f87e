// What deployments and worlds do with a server. Other folders also import types and helpers from the files themselves.
export { handleServer } from './handle';
export { readSize } from './readSize';
export { keysOf } from './commands/lookup';
export {
  attachClient,
  attachMaster,
  attachReplica,
  installVersion,
  leaveUnlinked,
  crashServer,
  wipeDisk,
  drawId,
  freshServer,
  randomId,
  settledServer,
} from './lifecycle';
export type { FreshServerOptions } from './lifecycle';
export {
  isReplica,
  replicaLink,
  replicateFrom,
  announcedOffset,
  replicationOffset,
  stopReplicating,
} from './replication/link';
export { lacksReplicas } from './replication/attached';
export { copyProgress } from './replication/receive';
export { countKeysInSlot, deleteKeysInSlots, emptyDataset, keyCount, keysInSlot } from './keyspace/slots';
export { holdsKey } from './keyspace/lookup';
export { SLOTS, keySlot } from './keyspace/slot';
export { pauseClients, unpauseClients } from './clients/pause';
export { deliver, leaveSlots } from './clients/pubsub';
export type { PublishedMessage } from './clients/pubsub';
export { memoryUse } from './reports/memory';
export { createRequest, respBytes } from './resp';
export { badLineOf, whyUnreadable } from './config/file';
export {
  defaultParameters,
  defaultsOf,
  isObjection,
  outputLimitOf,
  readParameter,
} from './config/parameters';
export type { OutputLimit, Parameters } from './config/parameters';
export type { ConnectedClient, ServerProcess, ServerState } from './state';
export type { PushMessage, ReplyMessage } from './messages';
export type { Reply } from './reply';
