// Lessons in a class, as one file that is loaded on demand: handing in a run, and judging what has been handed in.
export { HandedDialog } from './Handed';
export { HandInDialog } from './HandIn';
