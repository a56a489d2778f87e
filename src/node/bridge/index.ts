// What src/node/bridge exports: real ports for a simulated Redis.
export { startBridge } from './bridge';
export type { Site } from './control';
export { openBridge } from './open';
export type { OpenedBridge } from './open';
export type { Bridge } from './bridge';
export type { FixtureOptions } from './world';
export { WrongWorld, worldOf } from './world';
