// The details as one file for the bundler, loaded when something is selected.
export { Eyes } from './Eyes';
export { Details } from './Details';
