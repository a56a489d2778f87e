// Exports everything that a person can do on the page, mostly as messages to the worker.
// Boundary: computes no run state; that arrives in frames.
export * from './actions/acting';
export * from './runs/comparing';
export * from './actions/followKey';
export * from './runs/opening';
export * from './page/page';
export * from './playback/replaceTimeline';
export * from './playback/time';
