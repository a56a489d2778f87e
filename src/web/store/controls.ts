// Exports everything that a person can do on the page, mostly as messages to the worker.
// Boundary: computes no run state; that arrives in frames. runs/comparing.ts loads on demand, so it is not here.
export * from './actions/acting.ts';
export * from './runs/comparisonControls.ts';
export * from './actions/followKey.ts';
export * from './runs/opening.ts';
export * from './page/page.ts';
export * from './playback/replaceTimeline.ts';
export * from './playback/time.ts';
