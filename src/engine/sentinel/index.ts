// What the rest of the engine uses of the sentinels.
export { sentinel } from './node';
export { firstConf } from './conf';
export { formSentinels } from './form';
export { reportOf } from './report';
export type { SentinelProcess, SentinelState } from './state';
