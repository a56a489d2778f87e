// Exports everything that a person can do on the page, mostly as messages to the worker.
// Boundary: computes no run state; that arrives in frames.
export * from './acting';
export * from './comparing';
export * from './followKey';
export * from './opening';
export * from './page';
export * from './replaceTimeline';
export * from './time';
