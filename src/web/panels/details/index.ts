// The entry point of the Details chunk, which is lazy loaded when something is selected.
export { BeliefsBanner } from './Eyes';
export { Details } from './Details';
